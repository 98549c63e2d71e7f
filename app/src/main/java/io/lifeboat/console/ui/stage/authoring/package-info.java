/** The controls with which a speaker records, edits and exports a talk. */
@NullMarked
package io.lifeboat.console.ui.stage.authoring;

import org.jspecify.annotations.NullMarked;
