/** State shared by all views: the displayed moment, the selection and display options. */
@NullMarked
package io.lifeboat.console.ui.kit.display;

import org.jspecify.annotations.NullMarked;
