package io.lifeboat.cluster.scenario;

import static io.lifeboat.cluster.text.English.count;

import io.lifeboat.cluster.checker.WriteAudit;
import java.util.ArrayList;
import java.util.List;

/** Describes the result of reading the acknowledged writes back. */
final class WriteEvidence {
  private WriteEvidence() {}

  static String ofFindings(WriteAudit audit) {
    List<String> sentences = new ArrayList<>();
    if (audit.lost() > 0) {
      sentences.add(
          "The cluster lost %s of %s."
              .formatted(audit.lost(), count(audit.acknowledged(), "acknowledged write")));
    }
    if (audit.doubled() > 0) {
      sentences.add(count(audit.doubled(), "write") + " took effect more than once.");
    }
    if (audit.unreadable() > 0) {
      sentences.add(count(audit.unreadable(), "key") + " could not be read in time.");
    }
    sentences.addAll(audit.details());
    return String.join(" ", sentences);
  }

  static String ofSuccess(WriteAudit audit) {
    long checked = audit.acknowledged() - audit.restoredOver();
    String since = audit.restoredOver() > 0 ? " since the last restore" : "";
    List<String> sentences = new ArrayList<>();
    if (checked == 1) {
      sentences.add("The only acknowledged write" + since + " was kept.");
    } else if (checked > 1) {
      sentences.add(
          (checked == 2 ? "Both" : "All " + checked)
              + " acknowledged writes"
              + since
              + " were kept.");
    }
    if (audit.restoredOver() > 0) {
      sentences.add(
          "The check leaves out "
              + count(audit.restoredOver(), "write")
              + " from before the restore.");
    }
    if (audit.notKnown() > 0) {
      sentences.add(count(audit.notKnown(), "other write") + " got no answer.");
    }
    return String.join(" ", sentences);
  }
}
