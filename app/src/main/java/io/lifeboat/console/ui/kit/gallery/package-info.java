/** A gallery of all controls in all their states, for work on the controls or the style sheets. */
@NullMarked
package io.lifeboat.console.ui.kit.gallery;

import org.jspecify.annotations.NullMarked;
