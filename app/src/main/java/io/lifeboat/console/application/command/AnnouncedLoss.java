package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** Reads the loss from the preview of a quorum recovery, so that a hunt can check it. */
public final class AnnouncedLoss {
  private AnnouncedLoss() {}

  /** How many committed entries the console announces as lost after these facts. */
  public static long entries(List<FactRecord> facts, NodeId survivor) {
    ConsoleReducer reducer = ConsoleReducer.initial();
    for (FactRecord record : facts) {
      reducer = reducer.next(record);
    }
    return entriesIn(
        CommandPreview.preview(new OperatorCommand.RecoverQuorum(survivor), reducer.state()));
  }

  private static long entriesIn(Text text) {
    return text.key() == CommandMsg.PREVIEW_RECOVER_LOSES
        ? ((Number) text.arguments().getLast()).longValue()
        : text.arguments().stream()
            .mapToLong(part -> part instanceof Text inner ? entriesIn(inner) : 0)
            .sum();
  }
}
