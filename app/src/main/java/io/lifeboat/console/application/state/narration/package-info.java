/** Describes in sentences what happened in the cluster and why: the event log. */
@NullMarked
package io.lifeboat.console.application.state.narration;

import org.jspecify.annotations.NullMarked;
