/** The command {@code hunt}. */
@NullMarked
package io.lifeboat.console.cli.hunt;

import org.jspecify.annotations.NullMarked;
