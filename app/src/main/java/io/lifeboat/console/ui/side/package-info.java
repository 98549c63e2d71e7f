/** The panel to the right of the page, with one package for each of its tabs. */
@NullMarked
package io.lifeboat.console.ui.side;

import org.jspecify.annotations.NullMarked;
