package io.lifeboat.cluster.degradation.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.degradation.ActivePolicy;
import io.lifeboat.cluster.degradation.ChosenLevel;
import io.lifeboat.cluster.degradation.Setting;
import io.lifeboat.cluster.degradation.SwitchOverride;
import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.storage.keyvalue.TestReplica;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicatedSettingsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final DegradeSwitch SCANS = DegradeSwitch.PAUSE_SCANS;
  private static final String KEY = "lifeboat/switch/pause-scans";
  private static final OperationResult NOT_KNOWN =
      new OperationResult.NotKnown(Explanation.NO_ANSWER.of());

  private final List<Replica> replicas = new ArrayList<>();
  private final TestReplica replica = add(1);
  private final List<Operation.Put> written = new ArrayList<>();
  private final Deque<CompletableFuture<OperationResult>> underWay = new ArrayDeque<>();
  private long micros = 1_000_000_000;
  private final ReplicatedSettings settings =
      new ReplicatedSettings(
          () -> replicas,
          (operation, timeoutMs) -> {
            written.add((Operation.Put) operation);
            CompletableFuture<OperationResult> result = new CompletableFuture<>();
            underWay.addLast(result);
            return result;
          },
          () -> micros,
          Runnable::run);

  private TestReplica add(int node) {
    TestReplica next = new TestReplica();
    replicas.add(new Replica(NodeId.of(node), next.probe()));
    return next;
  }

  private static SwitchOverride force(SwitchPosition position, long since) {
    return new SwitchOverride(position, "ada", "trial", since, null);
  }

  private Setting<SwitchOverride> scans() {
    return settings.switches.setting(SCANS);
  }

  /** The oldest write is acknowledged, at this index. */
  private void acknowledge(long index) {
    int revision = written.size() - underWay.size() + 1;
    Operation.Put put = written.get(revision - 1);
    underWay
        .removeFirst()
        .complete(new OperationResult.Ok(new Versioned(put.value(), index, revision), N1, 1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void localValueCannotOvertakeLaterChange(boolean isReplicating) {
    scans().setLocally(force(SwitchPosition.FORCED_ON, 5));
    if (isReplicating) {
      settings.reconcile();
    }
    settings.write(scans(), force(SwitchPosition.AUTO, 6));
    for (long index = 10; !underWay.isEmpty(); index++) {
      micros += 1_000_000;
      settings.reconcile();
      assertThat(underWay).hasSize(1);
      acknowledge(index);
    }
    assertThat(scans().current()).isEqualTo(force(SwitchPosition.AUTO, 6));
  }

  @Test
  void settingsRoundTripThroughReplica() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    settings.write(settings.level, new ChosenLevel(ServiceLevel.EMERGENCY, "ada", "", 6, 9L));
    PolicySource source = PolicySource.of("p", PolicyLanguage.LUA, "function decide() end");
    settings.write(settings.policy, new ActivePolicy(source, "ada", 7));
    assertThat(written)
        .extracting(Operation.Put::key)
        .containsExactly(KEY, "lifeboat/level", "lifeboat/policy");
    assertThat(scans().current()).as("not in force before it is acknowledged").isNull();

    long index = 10;
    for (Operation.Put put : written) {
      replica.put(put.key(), put.value(), index++);
    }
    settings.refresh();
    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_ON, 5));
    assertThat(settings.level.current())
        .isEqualTo(new ChosenLevel(ServiceLevel.EMERGENCY, "ada", "", 6, 9L));
    assertThat(settings.policy.current()).isEqualTo(new ActivePolicy(source, "ada", 7));
  }

  @Test
  void settingReplacesOneRestoredFromLongerLog() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    settings.write(scans(), force(SwitchPosition.FORCED_OFF, 6));
    replica.put(KEY, written.getFirst().value(), 90_000);
    settings.refresh();

    replica.put(KEY, written.getLast().value(), 12);
    settings.refresh();

    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_OFF, 6));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{}",
        "[]",
        "7",
        "not JSON",
        "{\"position\": \"SIDEWAYS\", \"by\": \"ada\", \"reason\": \"\", \"sinceMillis\": 9}",
        "{\"position\": null, \"by\": \"ada\", \"reason\": \"\", \"sinceMillis\": 9}",
        "{\"position\": \"AUTO\", \"reason\": \"\", \"sinceMillis\": 9}",
        "{\"position\": \"AUTO\", \"by\": \"ada\", \"reason\": \"\", \"sinceMillis\": 9,"
            + " \"untilMillis\": 8}",
        "{\"position\": \"AUTO\", \"by\": \"ada\", \"reason\": \"\", \"sinceMillis\": 9,"
            + " \"more\": 1}",
        "{\"position\": \"AUTO\", \"by\": \"ada\", \"reason\": \"\", \"sinceMillis\": 9} {}"
      })
  void ignoresInvalidSettings(String garbage) {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    replica.put(KEY, written.getFirst().value(), 10);
    settings.refresh();
    replica.put(KEY, garbage, 11);
    replica.put("lifeboat/level", garbage, 12);
    replica.put("lifeboat/policy", garbage, 13);
    settings.refresh();
    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_ON, 5));
    assertThat(settings.level.current()).isNull();
    assertThat(settings.policy.current()).isNull();
    assertThat(settings.switches.positions(20)).containsEntry(SCANS, SwitchPosition.FORCED_ON);

    replica.put(KEY, written.getFirst().value().replace("FORCED_ON", "FORCED_OFF"), 14);
    settings.refresh();
    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_OFF, 5));
  }

  @Test
  void trustsFreshestIntactReplica() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    String on = written.getFirst().value();
    replica.put(KEY, on, 10);
    add(2).put(KEY, on.replace("FORCED_ON", "FORCED_OFF"), 12);
    TestReplica changed = add(3);
    changed.put(KEY, on.replace("FORCED_ON", "AUTO"), 13);
    changed.damaged();
    settings.refresh();
    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_OFF, 5));
    replicas.remove(1);
    settings.refresh();
    assertThat(scans().current())
        .as("an older one is no news")
        .isEqualTo(force(SwitchPosition.FORCED_OFF, 5));
  }

  @Test
  void acknowledgedSettingActsAlthoughLeaderAppliedItWrongly() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    replica.put(KEY, "wrong", 10);
    settings.refresh();

    underWay.removeFirst().complete(new OperationResult.Ok(new Versioned("wrong", 10, 1), N1, 1));
    settings.refresh();

    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_ON, 5));
  }

  @Test
  void readsAnotherCopyOfUnreadableSetting() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    replica.put(KEY, "wrong", 10);
    settings.refresh();

    add(2).put(KEY, written.getFirst().value(), 10);
    settings.refresh();

    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_ON, 5));
  }

  @Test
  void acknowledgedSettingActsAfterStoreLostItsKey() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    underWay
        .removeFirst()
        .complete(new OperationResult.Ok(new Versioned(written.getFirst().value(), 10, 7), N1, 1));

    settings.write(scans(), force(SwitchPosition.FORCED_OFF, 6));
    acknowledge(20);

    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_OFF, 6));
  }

  @Test
  void lateAcknowledgementDoesNotRevertNewerSetting() {
    settings.write(scans(), force(SwitchPosition.FORCED_ON, 5));
    settings.write(scans(), force(SwitchPosition.FORCED_OFF, 6));
    replica.put(KEY, written.get(0).value(), 10);
    replica.put(KEY, written.get(1).value(), 11);
    settings.refresh();
    acknowledge(10);
    settings.refresh();
    assertThat(scans().current())
        .as("what the replicas hold")
        .isEqualTo(force(SwitchPosition.FORCED_OFF, 6));
  }

  @Test
  void replicatesLocalChangesSequentiallyUntilAcknowledged() {
    settings.reconcile();
    assertThat(written).isEmpty();
    scans().setLocally(force(SwitchPosition.FORCED_ON, 5));
    settings.level.setLocally(new ChosenLevel(ServiceLevel.REDUCED, "ada", "", 6, null));
    settings.reconcile();
    settings.reconcile();
    assertThat(written).extracting(Operation.Put::key).containsExactly(KEY);

    underWay.removeFirst().complete(NOT_KNOWN);
    settings.reconcile();
    assertThat(written).as("not at once").hasSize(1);
    micros += 500_000;
    settings.reconcile();
    assertThat(written).extracting(Operation.Put::key).containsExactly(KEY, KEY);
    assertThat(scans().isLocal()).isTrue();
    acknowledge(10);
    assertThat(scans().isLocal()).isFalse();
    assertThat(scans().current()).isEqualTo(force(SwitchPosition.FORCED_ON, 5));
    micros += 500_000;
    settings.reconcile();
    assertThat(written).last().extracting(Operation.Put::key).isEqualTo("lifeboat/level");
    acknowledge(11);
    micros += 500_000;
    settings.reconcile();
    assertThat(written).hasSize(3);
    assertThat(settings.level.isLocal()).isFalse();
  }

  @Test
  void learnsNothingWithoutReplicas() {
    replicas.clear();
    settings.refresh();
    assertThat(settings.switches.positions(1)).isEmpty();
  }
}
