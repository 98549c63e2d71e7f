/** The Incidents page. */
@NullMarked
package io.lifeboat.console.ui.pages.incidents;

import org.jspecify.annotations.NullMarked;
