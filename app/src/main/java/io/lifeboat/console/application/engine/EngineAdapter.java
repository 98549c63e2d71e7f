package io.lifeboat.console.application.engine;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What an engine adds to the console. The defaults suit the engines that Lifeboat contains. */
public interface EngineAdapter {
  /** The line that introduces the engine where users choose one. */
  MessageKey introduction();

  /** Whether the reason why a node does not run shows that its files are gone. */
  default boolean hasLostFiles(ObservedNode node) {
    return false;
  }

  /** The warning that it may refuse a new member while a voter is unavailable; null if never. */
  default @Nullable Text refusalToAdd() {
    return null;
  }

  /**
   * Whether a member that keeps this flag is as safe as one without it.
   *
   * @param mayResize whether the size of its store is the problem to solve
   */
  default boolean isHarmless(String flag, boolean mayResize) {
    return false;
  }

  /** Why a member that keeps this flag has lost a protection, whatever the problem to solve. */
  default Optional<Text> objectionTo(String flag, NodeId node) {
    return Optional.empty();
  }

  default ShellEnvironment shellEnvironment(ConsoleState state) {
    return ShellEnvironment.EMBEDDED;
  }

  /** The lines for a shell that do the same as the command. */
  default List<String> terminalLines(Command command, ConsoleState state) {
    return List.of();
  }

  /** The next step to end an alarm for which the console has no command. */
  default Optional<TerminalStep> stepToEnd(AlarmKind alarm, ConsoleState state) {
    return Optional.empty();
  }

  /** Whether a learner has enough of the leader's log to be promoted. */
  default boolean hasCaughtUp(long learnerIndex, long leaderIndex) {
    return learnerIndex >= leaderIndex;
  }

  /** Empty if the engine promotes its learners by itself. */
  default Optional<TerminalStep> stepToPromote(NodeId learner, ConsoleState state) {
    return Optional.empty();
  }

  /**
   * The lines for a shell that make a survivor a cluster of one; none if the console has a command
   * for that, or the engine cannot do it.
   */
  default List<String> recoveryLines(NodeId survivor, ConsoleState state) {
    return List.of();
  }

  /** Whether the event says that a member has started another cluster with the engine's means. */
  default boolean startsNewHistory(ClusterEvent event) {
    return false;
  }

  /** Lines for a shell, with the programs that the cluster's version of the engine has. */
  default List<String> forInstalledVersion(List<String> lines, ConsoleState state) {
    return lines;
  }

  /** Whether its tools can keep a restore from setting the revision back. */
  default boolean canBumpRevision(ConsoleState state) {
    return false;
  }

  /** What is left to do for the clients after the last restart of the history. */
  default List<Text> restoreAdvice(ConsoleState state) {
    return List.of();
  }

  /** What holds for an upgrade from the version with which the cluster started. */
  default List<Text> upgradeAdvice(ConsoleState state) {
    return List.of();
  }

  /**
   * Answers one of the engine's own commands for a terminal; empty if the request is none.
   *
   * @param submit carries out a command
   */
  default String answerTerminal(
      String request, ConsoleState state, Function<Command, Outcome> submit) {
    return "";
  }

  /** Whether a write failed because the store refused all writes at that time. */
  default boolean isRefusalOfAllWrites(Phrase failure) {
    return false;
  }
}
