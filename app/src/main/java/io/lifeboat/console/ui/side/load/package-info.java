/** The panel of the built-in client. */
@NullMarked
package io.lifeboat.console.ui.side.load;

import org.jspecify.annotations.NullMarked;
