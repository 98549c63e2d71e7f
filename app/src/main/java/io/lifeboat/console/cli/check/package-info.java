/** The commands {@code check}, {@code new} and {@code schema}. */
@NullMarked
package io.lifeboat.console.cli.check;

import org.jspecify.annotations.NullMarked;
