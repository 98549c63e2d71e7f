package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.ManualTable;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The reference's tables of alarms are made from the catalogue and its texts. */
class AlarmTablesTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @Test
  void referenceIsCurrent() throws IOException {
    ManualTable alarms = new ManualTable("name", "priority", "condition");
    ManualTable alerts = new ManualTable("name (in etcd)", "priority", "condition");
    for (AlarmKind kind : AlarmKind.values()) {
      (kind.isAlert() ? alerts : alarms)
          .add(
              "`" + kind.id() + "`" + remark(kind),
              EnumNames.kebabCase(kind.priority()),
              ENGLISH.format(kind.condition()));
    }
    ManualTable causes = new ManualTable("cause", "alarm");
    for (CausesAndAlarmsTest.Row row : CausesAndAlarmsTest.Row.values()) {
      causes.add(row.cause, row.alarm);
    }

    ManualTable.verify("alarms.md", alarms, alerts, causes);
  }

  /** The title of an alert starts with its name in etcd's monitoring. */
  private static String remark(AlarmKind kind) {
    if (kind.isAlert()) {
      String title = ENGLISH.format(kind.title(new AlarmSubject.Cluster()));
      return " (`" + title.substring(0, title.indexOf(':')) + "`)";
    }
    return kind.isSymptom() ? " (symptom)" : "";
  }
}
