/** The course of a drill, its checklist and its score, computed from facts. */
@NullMarked
package io.lifeboat.console.application.training.drill.score;

import org.jspecify.annotations.NullMarked;
