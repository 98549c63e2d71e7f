package io.lifeboat.console.application.state;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.model.Failover;
import java.util.List;

/**
 * The events, failovers and commands so far.
 *
 * @param events the events, oldest first, bounded
 * @param failovers the failovers, oldest first, bounded; the last one may be in progress
 * @param commands the commands, oldest first, bounded
 */
public record RunHistory(
    Chronicle<ClusterEvent> events, List<Failover> failovers, Chronicle<LoggedCommand> commands) {
  /** How many events are kept. */
  public static final int EVENTS = 2_000;

  /** How many commands are kept. */
  public static final int COMMANDS = 500;

  public static final RunHistory NONE =
      new RunHistory(Chronicle.ofCapacity(EVENTS), List.of(), Chronicle.ofCapacity(COMMANDS));
}
