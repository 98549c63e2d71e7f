/** The commands for a terminal next to a console that runs etcd. */
@NullMarked
package io.lifeboat.console.cli.etcd;

import org.jspecify.annotations.NullMarked;
