/** The glossary, and the search for its terms in texts on the screen. */
@NullMarked
package io.lifeboat.console.application.training.glossary;

import org.jspecify.annotations.NullMarked;
