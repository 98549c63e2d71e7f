/** The Hosts and Security panels. */
@NullMarked
package io.lifeboat.console.ui.hosts;

import org.jspecify.annotations.NullMarked;
