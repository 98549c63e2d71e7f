/** Drills as people write them. The format is documented in docs/reference/drill-files.md. */
@NullMarked
package io.lifeboat.console.application.training.drill.file;

import org.jspecify.annotations.NullMarked;
