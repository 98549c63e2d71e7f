/** The pages that the rail leads to, one package for each. */
@NullMarked
package io.lifeboat.console.ui.pages;

import org.jspecify.annotations.NullMarked;
