/**
 * The results of many recorded drills as one table. It is documented in docs/reference/reports.md.
 */
@NullMarked
package io.lifeboat.console.application.results;

import org.jspecify.annotations.NullMarked;
