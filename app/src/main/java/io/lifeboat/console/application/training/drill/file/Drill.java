package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepAction;
import io.lifeboat.cluster.scenario.StepKinds;
import io.lifeboat.cluster.storage.keyvalue.RecordedValue;
import io.lifeboat.console.application.state.FaultsState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A drill: its initial cluster, the malfunctions, the trainee's tasks, and the scoring.
 *
 * @param text the complete file
 * @param preparation the steps before the start
 * @param goals null for a file without a checklist
 * @param actions commands that may be necessary; without goals, all other changes cost points
 * @param passPercent the share of the points that is needed to pass
 * @param isIncident whether it replays a real incident, whose title would give the fault away
 * @param hasMitigation whether its file says what helps the clients at once
 * @param solution commands in a terminal that solve it, for the debrief; they are never run
 */
public record Drill(
    String id,
    String text,
    Difficulty grade,
    BilingualText title,
    BilingualText story,
    Concealment conceals,
    InitialCluster initialCluster,
    List<Step> preparation,
    List<MalfunctionPool> malfunctions,
    List<DrillTask> tasks,
    @Nullable Goals goals,
    List<ExpectedAction> actions,
    Limits limits,
    Penalties penalties,
    int passPercent,
    boolean isIncident,
    boolean hasMitigation,
    Rule rule,
    List<String> solution) {

  /** How the id of a mixed case starts, after the prefix of all cases on call. */
  public static final String MIXED = "mixed-";

  /** The default pass mark. */
  public static final int USUAL_PASS_PERCENT = 70;

  /** The default penalties. */
  public static final Penalties USUAL_PENALTIES = new Penalties(2, 10, 3, 9, 15, 10);

  public Drill {
    preparation = List.copyOf(preparation);
    malfunctions = List.copyOf(malfunctions);
    tasks = List.copyOf(tasks);
    actions = List.copyOf(actions);
    solution = List.copyOf(solution);
  }

  /**
   * The initial cluster.
   *
   * @param policy the file name of the degradation policy, or null for the built-in one
   */
  public record InitialCluster(
      int nodes,
      int electionTimeoutMs,
      int heartbeatMs,
      boolean flushOnCommit,
      int segmentKb,
      WorkloadSettings workload,
      ToleranceLevel tolerance,
      @Nullable String policy,
      EngineKind engine,
      Hosting hosting,
      SystemDescription system) {

    /** For steps on this cluster that end within this time. */
    public StepKinds.Context stepContext(long durationMs) {
      return new StepKinds.Context(nodes, durationMs, workload).in(system);
    }

    /**
     * The configuration of the cluster, with a temporary directory. The caller loads the policy.
     */
    public ClusterConfig config(long seed) {
      return ClusterConfig.defaults(seed)
          .withSize(nodes)
          .withSystem(system)
          .withTimeouts(electionTimeoutMs, heartbeatMs)
          .withFlushOnCommit(flushOnCommit)
          .withSegmentKb(segmentKb)
          .withWorkload(workload)
          .withTolerance(tolerance)
          // With an external engine, this level stands for TLS, and its clients have no gateway.
          .withStrategies(
              engine.isExternal() && tolerance.isSecure() ? Set.of() : tolerance.strategies())
          .withEngine(engine)
          .withHosting(hosting)
          .withAccess(Access.FULL.withRole(AccessRole.OPERATOR));
    }
  }

  /**
   * A command that may be necessary.
   *
   * @param command its name, such as "start"
   * @param anywhere whether it is allowed on any node, not only on those with a malfunction
   */
  public record ExpectedAction(String command, boolean anywhere) {}

  /**
   * The limits of the drill.
   *
   * @param abortWhenDataAtRisk whether it ends before acknowledged data could be lost
   */
  public record Limits(long timeMs, boolean abortWhenDataAtRisk) {}

  /**
   * The penalties in points.
   *
   * @param unnecessaryAction for each unnecessary command
   * @param mostForActions the limit for all of them
   * @param wrongDiagnosis for each wrong diagnosis
   * @param mostForDiagnoses the limit for all of them
   * @param quorumEndangered for each command that caused the loss of the quorum
   * @param safetyLever for using <em>Heal all</em>
   */
  public record Penalties(
      int unnecessaryAction,
      int mostForActions,
      int wrongDiagnosis,
      int mostForDiagnoses,
      int quorumEndangered,
      int safetyLever) {}

  /**
   * An explanation for the debrief.
   *
   * @param section a source, such as "Raft §5.2"
   */
  public record Rule(BilingualText words, String section) {}

  /** The title, unless it would give the fault away. */
  public BilingualText titleWhilePlayed() {
    return hidesTitle()
        ? BilingualText.of(Text.of(isOnCall() ? OnCallMsg.TITLE : IncidentMsg.ON_CALL))
        : title;
  }

  public boolean hidesTitle() {
    return isIncident || isOnCall();
  }

  public boolean isOnCall() {
    return conceals == Concealment.CAUSE;
  }

  /** Whether it is a case that was composed for a trainee on call. */
  public boolean isMixed() {
    return id.startsWith(FaultsState.ON_CALL + "-" + MIXED);
  }

  /** Whether a task is only shown so that all mixed cases look alike, and counts for nothing. */
  public boolean drops(DrillTask task) {
    return isMixed() && !hasMitigation && task.standard().isMitigation();
  }

  /** The malfunctions for this seed, sorted by time. */
  public List<Malfunction> selectMalfunctions(long seed) {
    return MalfunctionPool.draw(malfunctions, seed);
  }

  /** Whether the seed chooses malfunctions. */
  public boolean isDrawn() {
    return malfunctions.stream().anyMatch(draw -> !draw.isCertain());
  }

  /** Whether any seed draws such a malfunction. */
  public boolean mayHave(MalfunctionKind kind) {
    return malfunctions.stream()
        .flatMap(pool -> pool.of().stream())
        .anyMatch(each -> each.kind() == kind);
  }

  /** What the trainee is asked to change; empty unless this is a planned change. */
  public List<Standard.Changed> changes() {
    return tasks.stream()
        .map(DrillTask::standard)
        .filter(Standard.Changed.class::isInstance)
        .map(Standard.Changed.class::cast)
        .toList();
  }

  public boolean isPlannedChange() {
    return asksFor(Standard.Changed.class);
  }

  public boolean plans(Change change) {
    return changes().stream().anyMatch(each -> each.change() == change);
  }

  /** Whether it is among the malfunctions of a planned change that a seed may leave out. */
  public boolean isWeakness(MalfunctionKind kind) {
    return isPlannedChange()
        && malfunctions.stream()
            .filter(pool -> !pool.isCertain())
            .flatMap(pool -> pool.of().stream())
            .anyMatch(each -> each.kind() == kind);
  }

  /** Whether the size of the store is the problem to solve. */
  public boolean isAboutSpace() {
    return asksFor(Standard.HasSpace.class)
        || (asksFor(Standard.Healthy.class)
            && (mayHave(MalfunctionKind.QUOTA_EXCEEDED) || mayHave(MalfunctionKind.STORE_GROWTH)));
  }

  /** The sum of all points. */
  public int totalPoints() {
    return tasks.stream().mapToInt(DrillTask::points).sum();
  }

  public boolean asksForDiagnosis() {
    return asksFor(Standard.Diagnose.class);
  }

  public boolean asksFor(Class<? extends Standard> kind) {
    return tasks.stream().map(DrillTask::standard).anyMatch(kind::isInstance);
  }

  public boolean asksFor(Command command) {
    return tasks.stream()
        .anyMatch(task -> task.standard() instanceof Standard.Act act && act.isMetBy(command));
  }

  public boolean asksForCause() {
    return tasks.stream().map(DrillTask::standard).anyMatch(Standard::asksForCause);
  }

  /** False for a drill that is only about finding what is wrong. */
  public boolean asksForRepair() {
    return goals != null
        || isPlannedChange()
        || !actions.isEmpty()
        || tasks.stream().map(DrillTask::standard).anyMatch(Standard::isRecovery);
  }

  public boolean acceptsRestore() {
    return declares(Goals.Loss.SINCE_BACKUP) || expects("restore-backup");
  }

  public boolean acceptsRecovery() {
    return declares(Goals.Loss.UNREPLICATED) || expects(CommandNames.RECOVER_QUORUM);
  }

  public boolean acceptsLoss() {
    return acceptsRestore()
        || acceptsRecovery()
        || tasks.stream()
            .anyMatch(
                task -> task.standard() instanceof Standard.Members asks && !asks.from().isEmpty());
  }

  private boolean declares(Goals.Loss loss) {
    return goals != null && goals.loss() == loss;
  }

  /** Whether it is solved with the tools of an external engine. */
  public boolean needsTerminal() {
    return initialCluster.engine().isExternal();
  }

  /** Whether its faults wait until the trainee says that their own program is running. */
  public boolean waitsForProgram() {
    return asksFor(new OperatorCommand.ConfirmProgram());
  }

  /** Whether {@code actions} lists this command. */
  public boolean expects(String command) {
    return actions.stream().anyMatch(each -> each.command().equals(command));
  }

  public boolean isAboutOverload() {
    return asksFor(Standard.QueueShort.class);
  }

  /** Whether the command replaces a right value. A task that reads values judges that itself. */
  public boolean isDataDestroyedBy(Command command) {
    return command instanceof OperatorCommand.ClientWrite write
        && (DrillKeys.belongsToClients(write.key(), this)
            || (!asksFor(Standard.ReadValue.class)
                && rightValue(write.key())
                    .filter(value -> !RecordedValue.matches(value, write.value()))
                    .isPresent()));
  }

  /** The keys that are written before the start. */
  public List<String> preparedKeys() {
    return preparation.stream()
        .flatMap(step ->
            step.action() instanceof StepAction.Fixed(OperatorCommand.ClientWrite write)
                ? Stream.of(write.key())
                : Stream.empty())
        .distinct()
        .toList();
  }

  /** The last value that the drill writes to this key, apart from a bad write. */
  public Optional<String> rightValue(String key) {
    List<Step> steps = new ArrayList<>(preparation);
    malfunctions.stream()
        .filter(MalfunctionPool::isCertain)
        .flatMap(pool -> pool.of().stream())
        .filter(each -> each.kind() != MalfunctionKind.BAD_WRITE)
        .forEach(each -> steps.addAll(each.steps()));
    for (Step step : steps.reversed()) {
      if (step.action() instanceof StepAction.Fixed(OperatorCommand.ClientWrite write)
          && write.key().equals(key)) {
        return Optional.of(write.value());
      }
    }
    return Optional.empty();
  }

  /** The id that this drill has when it is drawn on call. */
  public String idOnCall() {
    return FaultsState.ON_CALL + "-" + id;
  }

  /** Whether a result with this id is one of this drill, chosen or drawn on call. */
  public boolean wasPlayedAs(String playedId) {
    return playedId.equals(id) || playedId.equals(idOnCall());
  }
}
