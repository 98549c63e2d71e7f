/** The tab Clients, and its chart, which the traffic page and the debrief show too. */
@NullMarked
package io.lifeboat.console.ui.dock.clients;

import org.jspecify.annotations.NullMarked;
