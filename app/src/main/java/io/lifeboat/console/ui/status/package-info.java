/** The status band above every page. */
@NullMarked
package io.lifeboat.console.ui.status;

import org.jspecify.annotations.NullMarked;
