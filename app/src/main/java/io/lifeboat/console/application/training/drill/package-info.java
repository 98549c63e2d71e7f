/**
 * Drills: malfunctions that the trainee must find and repair, and their scoring from facts. The
 * format is documented in docs/reference/drill-files.md.
 */
@NullMarked
package io.lifeboat.console.application.training.drill;

import org.jspecify.annotations.NullMarked;
