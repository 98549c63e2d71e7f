/** Checks the files that people write, and offers examples and schemas for them. */
@NullMarked
package io.lifeboat.console.application.check;

import org.jspecify.annotations.NullMarked;
