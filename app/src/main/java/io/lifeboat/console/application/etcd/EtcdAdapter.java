package io.lifeboat.console.application.etcd;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.engine.EngineAdapter;
import io.lifeboat.console.application.engine.ShellEnvironment;
import io.lifeboat.console.application.engine.TerminalStep;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What etcd adds to the console, and the only way into this package from its layer. */
public final class EtcdAdapter implements EngineAdapter {
  /** These apply to one start, say where the files are, or only make etcd report more. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "--((initial-cluster[a-z-]*|force-new-cluster|data-dir|metrics)=.*"
              + "|log-level=(debug|info)|(pre-vote|strict-reconfig-check)=true)");

  private static final Pattern RESIZING =
      Pattern.compile("--(quota-backend-bytes|auto-compaction-(mode|retention))=(?!0$).*");

  /** etcd warns of a larger quota, and accepts it. */
  private static final long MAX_QUOTA_BYTES = 8L << 30;

  @Override
  public MessageKey introduction() {
    return EtcdMsg.NEW_CLUSTER;
  }

  /**
   * etcd has no scan. It exits with one of these errors when a member's files are gone. Those of an
   * earlier member with its name are of no use either.
   */
  @Override
  public boolean hasLostFiles(ObservedNode node) {
    String reason = String.valueOf(node.statusReason());
    return Stream.of("has already been bootstrapped", "tocommit(", "file size too small")
            .anyMatch(reason::contains)
        || (node.statusReason() != null
            && node.statusReason().is(Explanation.ETCD_FILES_OF_OLD_ID));
  }

  @Override
  public boolean isRefusalOfAllWrites(Phrase failure) {
    return Stream.of(
            Explanation.ETCD_NO_SPACE, Explanation.ETCD_CORRUPT, Explanation.ETCD_NO_CREDENTIALS)
        .anyMatch(failure::is);
  }

  @Override
  public Text refusalToAdd() {
    return Text.of(EtcdMsg.REFUSES_TO_ADD);
  }

  @Override
  public boolean isHarmless(String flag, boolean mayResize) {
    return HARMLESS.matcher(flag).matches() || (mayResize && RESIZING.matcher(flag).matches());
  }

  @Override
  public Optional<Text> objectionTo(String flag, NodeId node) {
    if (!flag.startsWith(EtcdctlCommands.QUOTA_FLAG)) {
      return Optional.empty();
    }
    long bytes = parseNumber(flag.substring(EtcdctlCommands.QUOTA_FLAG.length()));
    return bytes < 0
        ? Optional.of(Text.of(EtcdMsg.QUOTA_OFF, node))
        : Optional.of(Text.of(EtcdMsg.QUOTA_TOO_HIGH, node)).filter(_ -> bytes > MAX_QUOTA_BYTES);
  }

  /** Reads it as Go does, or returns 0 for a number with which etcd does not start. */
  private static long parseNumber(String value) {
    String digits = value.toLowerCase(Locale.ROOT).replace("_", "").replace("0o", "0");
    try {
      return digits.matches("-?0b.*")
          ? Long.parseLong(digits.replace("0b", ""), 2)
          : Long.decode(digits);
    } catch (NumberFormatException _) {
      return 0;
    }
  }

  @Override
  public ShellEnvironment shellEnvironment(ConsoleState state) {
    return EtcdEnvironment.of(state).orElseThrow().forShell();
  }

  @Override
  public List<String> terminalLines(Command command, ConsoleState state) {
    return forInstalledVersion(EtcdctlCommands.of(command, state), state);
  }

  @Override
  public Optional<TerminalStep> stepToEnd(AlarmKind alarm, ConsoleState state) {
    EtcdctlCommands commands = new EtcdctlCommands(state);
    return switch (alarm) {
      case NO_SPACE -> Optional.of(SpaceAlarmSteps.next(state));
      case DATABASE_GROWTH -> SpaceAlarmSteps.forGrowth(state);
      case STORE_CORRUPT ->
          Optional.of(
              new TerminalStep(
                  Text.of(EtcdMsg.STEP_DISARM),
                  alarm.guidance(),
                  alarm.condition(),
                  List.of(commands.compare(), commands.disarm())));
      default -> Optional.empty();
    };
  }

  /** etcd promotes a learner that has nine tenths of the log. */
  @Override
  public boolean hasCaughtUp(long learnerIndex, long leaderIndex) {
    return 10 * learnerIndex >= 9 * leaderIndex;
  }

  @Override
  public Optional<TerminalStep> stepToPromote(NodeId learner, ConsoleState state) {
    return Optional.of(
        new TerminalStep(
            Text.of(EtcdMsg.STEP_PROMOTE, learner),
            Text.of(EtcdMsg.STEP_PROMOTE_BRINGS, learner),
            Text.of(EtcdMsg.SIGN_LEARNER, learner),
            List.of(new EtcdctlCommands(state).promote(learner))));
  }

  @Override
  public List<String> recoveryLines(NodeId survivor, ConsoleState state) {
    return new EtcdctlCommands(state).recoverFrom(survivor);
  }

  @Override
  public boolean startsNewHistory(ClusterEvent event) {
    return event.explanation().key() == EtcdMsg.HISTORY_RESTARTED_WHY;
  }

  @Override
  public List<String> forInstalledVersion(List<String> lines, ConsoleState state) {
    List<String> fitted =
        EtcdVersion.running(external(state))
            .map(version -> EtcdctlCommands.forVersion(lines, version))
            .orElse(lines);
    return EtcdEnvironment.of(state).map(each -> each.withCredentials(fitted)).orElse(fitted);
  }

  @Override
  public boolean canBumpRevision(ConsoleState state) {
    return EtcdVersion.running(external(state)).filter(EtcdVersion::canBumpRevision).isPresent();
  }

  @Override
  public List<Text> restoreAdvice(ConsoleState state) {
    return external(state).setBack() == null
        ? List.of()
        : List.of(Text.of(EtcdMsg.WENT_BACK), Text.of(EtcdMsg.RESTART_WATCHERS));
  }

  @Override
  public List<Text> upgradeAdvice(ConsoleState state) {
    return EtcdVersion.atStart(external(state)).map(EtcdVersion::upgradeAdvice).orElse(List.of());
  }

  private static ExternalState external(ConsoleState state) {
    return state.run().deployment().external();
  }

  @Override
  public String answerTerminal(
      String request, ConsoleState state, Function<Command, Outcome> submit) {
    return EtcdRequests.answer(request, state, submit);
  }
}
