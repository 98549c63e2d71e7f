package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * The condition of an alarm that holds in one state of the console, whatever came before.
 *
 * @param title a more exact title than that of its kind, or null
 */
public record Condition(AlarmKey key, @Nullable Text title) {}
