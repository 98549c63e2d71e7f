/** Records, edits, rehearses and exports a speaker's own talks. */
@NullMarked
package io.lifeboat.console.application.training.authoring;

import org.jspecify.annotations.NullMarked;
