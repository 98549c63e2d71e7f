/** How a page or a tab describes itself to the window. */
@NullMarked
package io.lifeboat.console.ui.kit.panel;

import org.jspecify.annotations.NullMarked;
