/** Measures how much processor time and memory a running console needs. */
@NullMarked
package io.lifeboat.console.application.diagnostics.bench;

import org.jspecify.annotations.NullMarked;
