/** Finds entries by a few typed letters. */
@NullMarked
package io.lifeboat.console.ui.kit.search;

import org.jspecify.annotations.NullMarked;
