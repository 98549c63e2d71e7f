package io.lifeboat.console.ui.shell.status;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmLine;
import io.lifeboat.console.application.state.headline.WriteCount;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.ArrayList;
import java.util.List;

/** What must hold after Heal all. */
public final class Healed {
  private Healed() {}

  /** The state that the status band shows, in English. */
  public static String band(ConsoleState state) {
    return Messages.of(Language.ENGLISH).format(StatusModel.of(state).state());
  }

  /**
   * Only two alarms may remain, and only if the report names them, because they are about the past:
   * frequent elections, and wrong answers of a leader that applied a write wrongly. The number of
   * lost writes is known, or the band names the restore that replaced them.
   */
  public static List<String> problems(ConsoleState state, String report) {
    List<String> problems = new ArrayList<>();
    boolean answeredWrongly =
        report.contains("Linearizability is broken")
            && state.commands().stream()
                .anyMatch(each -> each.command() instanceof NemesisCommand.ApplyWrongly);
    boolean flapped = report.contains("a leader was elected three times");
    for (AlarmLine alarm : state.alarms().active()) {
      boolean named =
          alarm.key().kind() == AlarmKind.LEADER_FLAPPING
              ? flapped
              : answeredWrongly && alarm.key().id().equals("safety-broken/linearizability");
      if (alarm.clearedMicros() == null && !named) {
        problems.add("alarm " + alarm.key().id());
      }
    }
    String band = band(state);
    if (!band.equals(answeredWrongly ? "At risk" : "Up")) {
      problems.add("band " + band);
    }
    boolean namesRestore =
        Messages.of(Language.ENGLISH)
                .format(StatusModel.of(state).writes())
                .endsWith("backup restored")
            && state.commands().stream()
                .anyMatch(each -> each.command() instanceof OperatorCommand.RestoreBackup);
    if (!answeredWrongly && !namesRestore && WriteCount.of(state).map(WriteCount::lost).isEmpty()) {
      problems.add("lost writes not known");
    }
    List<ObservedNode> members =
        state.nodes().stream().filter(node -> state.members().isMember(node.node())).toList();
    if (!members.stream()
        .allMatch(
            node -> node.digest() != null && node.digest().equals(members.getFirst().digest()))) {
      problems.add("checksums not equal");
    }
    if (report.contains("Not healed") && !flapped && !answeredWrongly) {
      problems.add("not healed");
    }
    return problems;
  }
}
