package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.cluster.command.OperatorCommand.InspectLog;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.LogMsg;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The request for a selected log entry, and its status. */
final class LogEntryLookup {
  private static final int BEFORE = 8;
  private static final int COUNT = 32;

  private LogEntryLookup() {}

  /** The request for this entry; empty if the entry is already known or does not exist. */
  static Optional<InspectLog> of(NodeLog log, long index) {
    boolean there = index >= Math.max(1, log.firstIndex()) && index <= log.lastIndex();
    if (!there || log.entry(index).isPresent()) {
      return Optional.empty();
    }
    long from = Math.max(Math.max(1, log.firstIndex()), index - BEFORE);
    int count = (int) Math.min(COUNT, log.lastIndex() - from + 1);
    return Optional.of(new InspectLog(log.node(), from, count));
  }

  /** An entry that was read later is the same entry if its term is the same (Raft §5.3). */
  static Optional<LogEntry> find(NodeLog shown, NodeLog latest, long index) {
    return shown.entry(index).or(() -> shown.withFetched(latest.fetched()).entry(index));
  }

  /** The information available before an entry of the shown log is read. */
  static Text status(NodeLog log, ConsoleState latest, long index) {
    NodeId node = log.node();
    if (index > log.lastIndex()) {
      return Text.of(LogMsg.ENTRY_NOT_THERE, node, log.lastIndex());
    }
    if (log.isShapeKnown() && index < log.firstIndex()) {
      return index <= log.snapshotIndex()
          ? Text.of(LogMsg.ENTRY_IN_SNAPSHOT, node, log.snapshotIndex())
          : Text.of(LogMsg.ENTRY_MISSING, node, log.firstIndex());
    }
    OptionalLong liveTerm = latest.logOf(node).termAt(index);
    if (log.termAt(index).isPresent() && !log.termAt(index).equals(liveTerm)) {
      return Text.of(liveTerm.isPresent() ? LogMsg.ENTRY_OVERWRITTEN : LogMsg.ENTRY_GONE, node);
    }
    return describeRequest(lastRequest(latest, node, index), node);
  }

  private static Text describeRequest(@Nullable LoggedCommand question, NodeId node) {
    if (question == null) {
      return Text.of(LogMsg.ENTRY_NOT_ASKED, node);
    }
    Outcome outcome = question.outcome();
    return switch (outcome) {
      case null -> Text.of(LogMsg.ENTRY_ASKED, node);
      case Outcome.Ok _ -> Text.of(LogMsg.ENTRY_NOT_IN_ANSWER, node);
      case Outcome.Fail fail ->
          Text.of(LogMsg.ENTRY_REFUSED, node, Phrases.toText(fail.explanation()));
      case Outcome.Info info ->
          Text.of(LogMsg.ENTRY_NO_ANSWER, node, Phrases.toText(info.explanation()));
    };
  }

  private static @Nullable LoggedCommand lastRequest(ConsoleState state, NodeId node, long index) {
    for (LoggedCommand view : state.commands().reversed()) {
      if (view.command() instanceof InspectLog(var asked, var from, var count)
          && asked.equals(node)
          && from <= index
          && index < from + count) {
        return view;
      }
    }
    return null;
  }
}
