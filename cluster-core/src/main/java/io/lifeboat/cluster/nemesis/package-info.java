/**
 * What can go wrong. Each class in the packages below this one is a {@code Fault}, or serves some.
 */
@NullMarked
package io.lifeboat.cluster.nemesis;

import org.jspecify.annotations.NullMarked;
