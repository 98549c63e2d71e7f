/** The tabs below the page, one package for each. */
@NullMarked
package io.lifeboat.console.ui.dock;

import org.jspecify.annotations.NullMarked;
