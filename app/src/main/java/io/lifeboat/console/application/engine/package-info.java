/** What the console asks of the engine that a cluster runs on. */
@NullMarked
package io.lifeboat.console.application.engine;

import org.jspecify.annotations.NullMarked;
