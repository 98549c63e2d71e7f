package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.state.DegradationState;
import io.lifeboat.console.application.state.TrafficSummary;
import io.lifeboat.console.application.text.DegradationMsg;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first tab of the Degradation page, by clicks, on a real cluster. */
class TrafficWindowTest extends GuiTest {
  private static final int OVERLOAD_PER_SECOND = 600;

  private final EmbeddedCluster cluster =
      new EmbeddedCluster(
          ClusterConfig.defaults(49)
              .withTolerance(ToleranceLevel.MEDIUM)
              .withSize(3)
              .withPolicy(BuiltInPolicies.find("conservative").orElseThrow()));

  @BeforeEach
  void overload() throws Exception {
    open(cluster, 1_440, 900);
    await("a leader", () -> state().service().leaderReady());
    click("quick-overload");
    await(
        "refusals on the ring", () -> isThere("ring-switch-shed-batch") && isThere("client-lost"));
    click("show-degradation");
    awaitPolicyAlone();
  }

  private long figure(String id) {
    String digits = textOf(id).replaceAll("\\D", "");
    return digits.isEmpty() ? -1 : Long.parseLong(digits);
  }

  private long failedPercent(String id) {
    return textOf(id).endsWith("% fail") ? figure(id) : 0;
  }

  private double refusedScans() {
    return TrafficSummary.of(state())
        .map(traffic ->
            traffic
                .sum(new RequestClass(RequestKind.SCAN, RequestPriority.CRITICAL)::equals)
                .refused())
        .orElse(0.0);
  }

  private void awaitPolicyAlone() {
    await(
        "the policy's handling",
        () ->
            textOf("degrade-shed-batch-line").startsWith("On by the policy")
                && textOf("critical-served").startsWith("works")
                && TrafficSummary.of(state())
                    .map(traffic -> traffic.of(RequestPriority.CRITICAL))
                    .filter(rates -> rates.served() == rates.ended())
                    .isPresent()
                && figure("outcome-stale") == 0
                && figure("outcome-refused") > 200);
  }

  private void flip(String name) {
    click("degrade-" + name);
    await(name + " is on", () -> isThere("chip-switch-" + name));
  }

  private void undo(String name) {
    click("degrade-" + name + "-auto");
    await(name + " is off", () -> !isThere("chip-switch-" + name));
    awaitPolicyAlone();
  }

  private void flipAndUndo(String name, String effect, BooleanSupplier hasEffect) {
    flip(name);
    await(name + ": " + effect, hasEffect);
    undo(name);
  }

  /**
   * A pause of this JVM lowers the offered load. The page does not compare figures of different
   * loads, so a flip that follows a pause is repeated. So is one whose earlier figures are not as
   * expected, because the policy also sheds normal requests for a moment after a pause.
   */
  private void flipAtFullLoad(Runnable flip, Runnable undo, Predicate<TrafficSummary> expected) {
    flip.run();
    for (int repeats = 0; repeats < 5 && !wasLoadFullBeforeFlip(expected); repeats++) {
      undo.run();
      flip.run();
    }
    assertThat(wasLoadFullBeforeFlip(expected)).as("the full load before the flip").isTrue();
  }

  private boolean wasLoadFullBeforeFlip(Predicate<TrafficSummary> expected) {
    return state()
        .degradation()
        .gateway()
        .lastOperatorFlip()
        .map(DegradationState.Flip::before)
        .filter(before -> Math.abs(before.total().offered() / OVERLOAD_PER_SECOND - 1) < 0.2)
        .filter(expected)
        .isPresent();
  }

  @Test
  @Tag("smoke")
  void overloadShedsBatchRequestsAndServesCriticalOnes() {
    awaitSheddingInBand();
    awaitPolicyAlone();
    assertThat(said).isEmpty();
  }

  private void awaitSheddingInBand() {
    await(
        "the band",
        () ->
            state().degradation().isDegraded()
                && textOf("headline").contains("Refused: most batch requests."));
  }

  @Test
  void eachSwitchChangesAFigure() {
    awaitSheddingInBand();
    flipAndUndo("stale-reads", "replicas answer", () -> figure("outcome-stale") > 100);
    flipAndUndo("read-only", "critical writes fail", () -> failedPercent("critical-served") > 20);
    flipAndUndo(
        "pause-scans",
        "scans fail",
        () ->
            refusedScans() > 0
                && isThere("chip-switch-pause-scans")
                && textOf("degrade-pause-scans-line").matches(".*frees [1-9].*"));
    flipAtFullLoad(
        () -> flip("shed-normal"),
        () -> undo("shed-normal"),
        before ->
            before.of(RequestPriority.NORMAL).served()
                == before.of(RequestPriority.NORMAL).ended());
    await(
        "normal requests fail",
        () ->
            TrafficSummary.of(state())
                .filter(traffic -> traffic.of(RequestPriority.NORMAL).served() == 0)
                .isPresent());
    await(
        "the earlier figure",
        () ->
            textOf("normal-served").equals("not available")
                && textOf("normal-served-before").matches("before: (works|slow).*"));
    undo("shed-normal");
    click("degrade-shed-batch");
    await("a full queue", () -> isThere("chip-reason-2") && !isThere("chip-switch-shed-batch"));

    cluster.submit(new NemesisCommand.KillNode(NodeId.of(1), 0));
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(2), 0));
    await("no quorum", () -> textOf("degrade-read-only-line").equals("On: no quorum in reach"));
    await("an empty queue", () -> textOf("flow-queue").startsWith("Gateway: 0 waiting"));
    click("degrade-queue-writes");
    await("held writes", () -> textOf("flow-queue").matches("Gateway: \\d{3} waiting.*"));
    assertThat(textOf("degrade-queue-writes-line")).contains("stored once a quorum returns");
    assertThat(textOf("flow-note")).startsWith("There is no quorum");
    assertThat(state().degradation().isOn(DegradeSwitch.READ_ONLY)).isTrue();
    click("show-cluster");
    await("no promise of reads", () -> textOf("ring-switch-read-only").equals("No writes"));
    click("show-degradation");

    policyForgetsQuorumLossThatEndedAtLow();
  }

  private void policyForgetsQuorumLossThatEndedAtLow() {
    click("tolerance-low");
    await("Low", () -> state().degradation().tolerance() == ToleranceLevel.LOW);
    click("heal-all");
    await("health", () -> textOf("status-state").equals("Up") && state().service().margin() == 1);
    long since = state().nowMicros();

    click("tolerance-medium");

    await(
        "some decisions",
        () ->
            state().degradation().health().recent().stream()
                    .filter(each -> each.atMicros() > since)
                    .count()
                > 2);
    assertThat(state().degradation().trace())
        .filteredOn(entry -> entry.atMicros() > since)
        .flatMap(DegradationState.TraceEntry::changes)
        .noneMatch(change -> change.to() == Treatment.READ_ONLY);
  }

  private void chooseLow() {
    click("tolerance-low");
    await(
        "timeouts",
        () -> figure("outcome-timed-out") > 250 && failedPercent("critical-served") > 30);
  }

  private void chooseMedium() {
    click("tolerance-medium");
    awaitPolicyAlone();
  }

  @Test
  @Tag("slow")
  void mediumIsShownNextToLow() throws Exception {
    chooseLow();
    shot("traffic-low");

    flipAtFullLoad(this::chooseMedium, this::chooseLow, _ -> true);

    assertThat(state().events())
        .noneMatch(event -> event.title().key() == DegradationMsg.BREAKER_OPENS);
    await("the figures of Low", () -> failedPercent("critical-served-before") >= 20);
    shot("traffic-medium");
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> isThere("stage-logs"));
    press(KeyCode.TAB);
    press(KeyCode.TAB);
    await(
        "the switches on the stage",
        () ->
            isThere("stage-traffic")
                && isShown(find("stage-traffic").lookup("#degrade-shed-batch"))
                && !isThere("show-policies"));
    shot("traffic-stage");
    press(KeyCode.ESCAPE);
    click("show-degradation");
    onFx(() -> {
      find("load-factor").requestFocus();
      return null;
    });
    press(KeyCode.RIGHT);
    await(
        "more load",
        () ->
            state().overload().map(NemesisCommand.Overload::factor).equals(Optional.of(2.5))
                && state().faults().size() == 1);
    press(KeyCode.HOME);
    await(
        "the usual load", () -> state().faults().isEmpty() && textOf("status-state").equals("Up"));
  }
}
