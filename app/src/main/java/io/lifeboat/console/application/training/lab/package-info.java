/**
 * The checksum laboratory: injects an error many times and counts how often each algorithm misses
 * it.
 */
@NullMarked
package io.lifeboat.console.application.training.lab;

import org.jspecify.annotations.NullMarked;
