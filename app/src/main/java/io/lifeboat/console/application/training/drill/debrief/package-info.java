/** What a trainee reads after a drill: result, debrief and lessons. */
@NullMarked
package io.lifeboat.console.application.training.drill.debrief;

import org.jspecify.annotations.NullMarked;
