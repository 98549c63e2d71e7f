package io.lifeboat.cluster.nemesis.storage;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.nemesis.FaultContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.keyvalue.StateCorruptor;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Ends the faults that damage a replica at once, with what they have changed as evidence. */
final class Damages {
  private static final int VALUE_CHARS = 40;

  private Damages() {}

  interface FileChange {
    void apply(NodeId node) throws IOException;
  }

  /** Makes the change. Its evidence takes the node. */
  static Outcome changeFiles(FaultContext context, FileChange change, Explanation evidence) {
    try {
      change.apply(context.node());
      return context.markDone(evidence.of(context.node()));
    } catch (IOException e) {
      return new Outcome.Info(context.markFailed(e));
    }
  }

  /** Reports a changed value; it is null without an error if the replica has no such key. */
  static Outcome reportValue(
      FaultContext context, StateCorruptor.@Nullable Change change, @Nullable Throwable error) {
    if (error != null) {
      context.markFailed(error);
      return Outcomes.ofError(error);
    }
    if (change == null) {
      Phrase reason = Explanation.NO_SUCH_KEY.of(context.node());
      context.markFailed(reason);
      return new Outcome.Fail(FailReason.BAD_ARGUMENT, reason);
    }
    return context.markDone(
        Explanation.VALUE_CHANGED.of(
            context.node(), quote(change.after()), change.key(), quote(change.before())));
  }

  static String quote(String value) {
    return value.length() <= VALUE_CHARS
        ? "\"" + value + "\""
        : "\"" + value.substring(0, VALUE_CHARS) + "…\"";
  }
}
