/** The panel of the selected node. */
@NullMarked
package io.lifeboat.console.ui.side.node;

import org.jspecify.annotations.NullMarked;
