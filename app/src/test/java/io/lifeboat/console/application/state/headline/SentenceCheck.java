package io.lifeboat.console.application.state.headline;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.History;
import io.lifeboat.console.application.command.QuorumForecast;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what the console says during a run with the {@link Truth} at that moment. */
public final class SentenceCheck {
  /** A constant, a record as Java prints it, the name of an alarm, or the id of a command. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "\\b[A-Z]{2,}_[A-Z_]+\\b|\\w\\[\\w+=|[a-z]-[a-z]+/(?:cluster|n\\d)\\b"
              + "|(?<![\\w/.-])c\\d{1,4}(?![\\w-])|\\bnull\\b|\\{\\d");

  private final Truth truth = new Truth();
  private final Map<String, String> untrue = new LinkedHashMap<>();
  private final Set<Text> read = new HashSet<>();
  private ConsoleReducer reducer = ConsoleReducer.initial();
  private @Nullable Promise promise;

  /** A command whose preview was shown in this state. */
  private record Promise(CommandId id, Command command, ConsoleState shownIn) {}

  /** The false claims about a recording, each once, with its first moment. */
  public static List<String> untrueIn(Path recording) throws IOException {
    return after(History.read(recording).facts()).untrue();
  }

  static SentenceCheck after(List<FactRecord> facts) {
    SentenceCheck check = new SentenceCheck();
    facts.forEach(check::accept);
    return check;
  }

  List<String> untrue() {
    return untrue.entrySet().stream().map(each -> each.getKey() + each.getValue()).toList();
  }

  private void accept(FactRecord record) {
    ConsoleState before = reducer.state();
    reducer = reducer.next(record);
    truth.accept(record);
    ConsoleState state = reducer.state();
    if (state.phase() != ConsoleState.Phase.RUNNING
        || (record.fact() instanceof Fact.Level
            && !(record.fact() instanceof Fact.GatewayFigures))) {
      return;
    }
    headline(Headline.of(state));
    status(state.service());
    preview(record, before);
    for (ClusterEvent event : state.events().reversed().stream().limit(8).toList()) {
      words(event.title());
      words(event.explanation());
    }
    state.alarms().active().forEach(alarm -> words(alarm.title()));
  }

  void headline(Headline headline) {
    words(headline.sentence());
    long at = Objects.requireNonNullElse(headline.atMicros(), 0L);
    parts(headline.sentence()).forEach(part -> require(isTrue(part, at), english(part)));
  }

  private static Stream<Text> parts(Text text) {
    return Stream.concat(
        Stream.of(text),
        text.arguments().stream()
            .flatMap(each -> each instanceof Text inner ? parts(inner) : Stream.empty()));
  }

  private boolean isTrue(Text part, long atMicros) {
    if (!(part.key() instanceof HeadlineMsg claim)) {
      return true;
    }
    Object first = part.arguments().isEmpty() ? "" : part.arguments().getFirst();
    return switch (claim) {
      case NORMAL -> leads(first) && (int) part.arguments().get(1) <= truth.answering.size();
      case ELECTED, ELECTED_UNTIMED, CLIENTS_CUT, NOT_READY -> leads(first);
      case GOES_ON -> PromisedReserve.isTrue((int) first, truth.margin(), reducer.state());
      case GOES_ON_NO_MARGIN -> PromisedReserve.isTrue(0, truth.margin(), reducer.state());
      case NO_QUORUM -> Objects.requireNonNullElse(truth.margin(), -1) < 0;
      case WRITES_KEPT -> !reducer.state().safety().hasViolation();
      case LOST_KILL -> wasLost(first, Fact.NodeKilled.class, atMicros);
      case LOST_FREEZE -> wasLost(first, Fact.NodeFrozen.class, atMicros);
      case LOST_STOP ->
          wasLost(first, Fact.NodeStopped.class, atMicros)
              || wasLost(first, Fact.NodeKilled.class, atMicros);
      case LOST_UNKNOWN -> !truth.wasFaultActive(atMicros);
      case INTACT_COPIES ->
          (int) first < reducer.state().service().quorum()
              && reducer.state().nodes().stream().anyMatch(reducer.state()::isDamaged);
      case CLIENTS_IDLE -> !truth.hasLoad;
      default -> !truth.knowsDueTimes || isTrueOfClients(claim, first);
    };
  }

  private boolean isTrueOfClients(HeadlineMsg claim, Object first) {
    long now = reducer.state().nowMicros();
    RequestCounts recent = truth.requests(now - 3_000_000, now + 250_000);
    boolean served = recent.answered() > 0 && recent.notServed() == 0;
    return switch (claim) {
      case CLIENTS_SERVED -> served && recent.fromReplica() == 0;
      case CLIENTS_SERVED_AGAIN ->
          served && ((Duration) first).toNanos() / 1_000 <= truth.outageMicros;
      case CLIENTS_STALE -> served && recent.fromReplica() > 0;
      case CLIENTS_SHARE ->
          recent.notServed() > 0
              && (int) first >= 100 * recent.answered() / (recent.ended() + recent.open())
              && (int) first <= recent.answeredPercent();
      case CLIENTS_WAITING -> truth.requests(now - 3_000_000, now - 1_000_000).open() > 0;
      case CLIENTS_WAITING_AND_MISSED ->
          isTrueOfClients(HeadlineMsg.CLIENTS_WAITING, first)
              && truth.failureReportedMicros > now - 3_000_000;
      case CLIENTS_READS_ONLY -> recent.answered() > 0;
      case CLIENTS_NOT_KNOWN -> recent.ended() == 0;
      default -> true;
    };
  }

  private boolean leads(Object node) {
    return node.equals(truth.leader) && truth.answering.contains(truth.leader);
  }

  private boolean wasLost(Object node, Class<? extends Fact> how, long sinceMicros) {
    return truth.losses.stream()
        .anyMatch(loss ->
            loss.node().equals(node) && loss.kind() == how && loss.atMicros() >= sinceMicros);
  }

  void status(ServiceState service) {
    NodeId leader = service.leader();
    require(leader == null || leads(leader), "The status names the leader " + leader + ".");
    require(
        leader == null || Objects.equals(truth.margin(), service.margin()),
        "The status has the margin " + service.margin() + ".");
    require(service.status() != ServiceStatus.UP || leader != null, "The status is normal.");
  }

  /**
   * A promise counts only if nothing else changes the cluster while its command runs, not even a
   * change of members.
   */
  private void preview(FactRecord record, ConsoleState before) {
    Promise open = promise;
    switch (record.fact()) {
      case Fact.CommandRequested f ->
          promise =
              open == null
                      && isForecast(f.command())
                      && before.service().leader() != null
                      && !truth.isChangingMembers()
                  ? new Promise(f.id(), f.command(), before)
                  : null;
      case Fact.CommandCompleted f when open != null -> {
        promise = null;
        if (f.id().equals(open.id()) && f.outcome() instanceof Outcome.Ok) {
          int margin = QuorumForecast.of(open.command(), open.shownIn()).margin();
          promised(open.command(), margin, open.shownIn());
        }
      }
      default -> {
        boolean changed = !before.topology().equals(reducer.state().topology());
        promise = changed && open != null && !open.id().equals(record.cause()) ? null : open;
      }
    }
  }

  private static boolean isForecast(Command command) {
    return command instanceof NemesisCommand.KillNode
        || command instanceof NemesisCommand.FreezeNode
        || command instanceof NemesisCommand.UnfreezeNode
        || command instanceof NemesisCommand.IsolateNode
        || command instanceof NemesisCommand.RejoinNode
        || command instanceof NemesisCommand.PartitionNodes
        || command instanceof NemesisCommand.BridgeNodes
        || command instanceof NemesisCommand.MajoritiesRing;
  }

  /** The preview knows what is slow before the command, and which links the command cuts. */
  void promised(Command command, int margin, ConsoleState shownIn) {
    int now = Objects.requireNonNullElse(truth.margin(), reducer.state().service().margin());
    require(
        Stream.of(shownIn, reducer.state())
            .anyMatch(state -> PromisedReserve.isTrue(margin, now, state)),
        "The preview of " + command + " has the margin " + margin + ".");
  }

  void words(Text text) {
    if (read.add(text)) {
      String said = english(text);
      require(!INTERNAL.matcher(said).find(), "An internal name: " + said);
    }
  }

  private String english(Text text) {
    return Messages.of(Language.ENGLISH).forEngine(reducer.state().run().engine()).format(text);
  }

  private void require(boolean holds, String claim) {
    if (!holds) {
      untrue.putIfAbsent(claim, " (fact " + reducer.state().lastSequence() + ")");
    }
  }
}
