/**
 * Alarms according to ANSI/ISA-18.2: conditions that need an operator's response. {@code AlarmKind}
 * is the catalogue, {@code AlarmConditionMonitor} decides whether a condition holds, and {@code
 * AlarmMachine} has the states of an alarm. All of it is pure, with the fact clock as an argument.
 */
@NullMarked
package io.lifeboat.console.application.state.alarm;

import org.jspecify.annotations.NullMarked;
