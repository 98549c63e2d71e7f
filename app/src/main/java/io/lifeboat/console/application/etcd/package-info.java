/**
 * The user's own terminal next to an etcd cluster: its environment, its commands, and its way to
 * the console.
 */
@NullMarked
package io.lifeboat.console.application.etcd;

import org.jspecify.annotations.NullMarked;
