/** What clients got over time, prepared for charts. */
@NullMarked
package io.lifeboat.console.application.state.clients;

import org.jspecify.annotations.NullMarked;
