/** The Degradation panel: service level, switches, request handling and the gateway. */
@NullMarked
package io.lifeboat.console.ui.pages.degradation;

import org.jspecify.annotations.NullMarked;
