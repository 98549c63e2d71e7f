package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmMsg;
import io.lifeboat.console.application.state.alarm.AlarmSubject;
import io.lifeboat.console.application.state.alarm.Condition;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The alarms whose conditions can be read from one state: those of disks, store, keys and workers.
 */
final class StateConditions {
  private final List<Condition> found = new ArrayList<>();

  private StateConditions() {}

  static List<Condition> of(ConsoleState state) {
    DeploymentState deployment = state.run().deployment();
    StateConditions all = new StateConditions();
    all.addIf(AlarmKind.STORE_NEARLY_FULL, state.quota().isNearlyFull());
    all.addIf(AlarmKind.STORE_FULL, state.quota().isFull());
    all.addIf(AlarmKind.NO_SPACE, deployment.external().isOutOfSpace());
    all.addIf(AlarmKind.STALE_WRITES, state.work().acceptsStaleWrites(state.nowMicros()));
    all.addIf(AlarmKind.NO_ACTIVE_WORKER, state.work().isIdle());
    all.addIf(AlarmKind.TOKENS_SET_BACK, state.work().workers().areTokensSetBack());
    all.addForEach(AlarmKind.SLOW_DISK, deployment.slowDisks());
    state
        .fullDisks()
        .forEach(full ->
            all.add(AlarmKind.DISK_FULL, new AlarmSubject.Disk(full.node(), full.disk()), null));
    all.addStoreAlarms(deployment.external().alarms());
    all.addCertificates(deployment.certificates());
    all.found.addAll(AlertConditions.of(state));
    return all.found;
  }

  private void addCertificates(Fact.Certificates certificates) {
    addIf(
        AlarmKind.CERTIFICATE_EXPIRING,
        certificates.all().stream().anyMatch(CertificateInfo::needsRenewal));
    if (!certificates.refused().isEmpty()) {
      add(
          AlarmKind.CERTIFICATE_REFUSED,
          new AlarmSubject.Cluster(),
          commonNode(certificates.refused())
              .map(node -> Text.of(AlarmMsg.CERTIFICATE_REFUSED_AT, node))
              .orElse(null));
    }
  }

  /** The one node that all these links have in common. */
  private static Optional<NodeId> commonNode(List<Link> links) {
    List<NodeId> common =
        Stream.of(links.getFirst().from(), links.getFirst().to())
            .filter(
                node -> links.stream().allMatch(l -> l.from().equals(node) || l.to().equals(node)))
            .toList();
    return common.size() == 1 ? Optional.of(common.getFirst()) : Optional.empty();
  }

  /** Each kind has one alarm, with all its subjects in the title. */
  private void addStoreAlarms(List<Fact.StoreAlarm> alarms) {
    for (Fact.StoreAlarm alarm : alarms) {
      AlarmKind kind = AlarmKind.of(alarm.type());
      String subjects =
          alarms.stream()
              .filter(each -> each.type() == alarm.type() && !each.subject().isEmpty())
              .map(Fact.StoreAlarm::subject)
              .collect(Collectors.joining(", "));
      AlarmMsg title =
          kind == AlarmKind.STORE_CORRUPT
              ? AlarmMsg.STORE_CORRUPT_FOR
              : AlarmMsg.STORE_ALARM_QUOTED;
      add(kind, new AlarmSubject.Cluster(), subjects.isEmpty() ? null : Text.of(title, subjects));
    }
  }

  private void addIf(AlarmKind kind, boolean holds) {
    if (holds) {
      add(kind, new AlarmSubject.Cluster(), null);
    }
  }

  private void addForEach(AlarmKind kind, Set<NodeId> nodes) {
    nodes.forEach(node -> add(kind, new AlarmSubject.Node(node), null));
  }

  private void add(AlarmKind kind, AlarmSubject subject, @Nullable Text title) {
    found.add(new Condition(new AlarmKey(kind, subject), title));
  }
}
