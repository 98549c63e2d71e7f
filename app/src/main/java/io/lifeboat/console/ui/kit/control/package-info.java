/** Reusable controls, each with a separate skin. */
@NullMarked
package io.lifeboat.console.ui.kit.control;

import org.jspecify.annotations.NullMarked;
