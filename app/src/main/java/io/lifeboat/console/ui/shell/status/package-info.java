/** The status band above every page. */
@NullMarked
package io.lifeboat.console.ui.shell.status;

import org.jspecify.annotations.NullMarked;
