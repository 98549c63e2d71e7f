/** The Recordings page: the list of stored runs. */
@NullMarked
package io.lifeboat.console.ui.pages.recordings;

import org.jspecify.annotations.NullMarked;
