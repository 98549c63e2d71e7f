package io.lifeboat.console.gui;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.headline.PromisedReserve;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.HealingMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads the status band as a user does, in either language, and checks each claim against the
 * nodes, links and faults.
 */
final class BandClaims {
  /** Stand for the arguments of a message. No sentence has these numbers. */
  private static final Object[] ARGUMENTS = {770, 771, 772};

  private final ConsoleState state;
  private final I18n i18n;
  private final List<String> texts;
  private final List<String> wrong = new ArrayList<>();

  private BandClaims(List<String> texts, ConsoleState state, I18n i18n) {
    this.texts = texts;
    this.state = state;
    this.i18n = i18n;
  }

  /** Those of the band's texts that are not true of this state. */
  static List<String> falseAmong(List<String> texts, ConsoleState state, I18n i18n) {
    BandClaims claims = new BandClaims(texts, state, i18n);
    claims.checkLeader();
    claims.checkQuorum();
    claims.checkClients();
    claims.checkData();
    claims.checkFaults();
    return claims.wrong;
  }

  private void checkLeader() {
    claim(FrameMsg.LEADS, it -> leads(it.get(0)) && node(it.get(0)).term() == number(it, 1));
    claim(HeadlineMsg.ELECTED_UNTIMED, it -> leads(it.get(0)));
    claim(HeadlineMsg.ELECTED, it -> leads(it.get(0)));

    claim(
        HeadlineMsg.NORMAL,
        it ->
            leads(it.get(0))
                && number(it, 1) == members().stream().filter(ObservedNode::isAvailable).count()
                && number(it, 2) == state.members().all().size());
    claim(HeadlineMsg.ELECTING, it -> spare() >= 0);
  }

  private void checkQuorum() {
    claim(FrameMsg.STATE_UP, it -> isServing() && members().stream().noneMatch(this::isDamaged));
    claim(UiMsg.QUORUM_MARGIN, it -> mayFail(number(it, 0)));
    claim(UiMsg.QUORUM_MARGIN, it -> mayFail(1), 1);
    claim(UiMsg.QUORUM_MARGIN_LEFT, it -> mayFail(number(it, 0)));
    claim(UiMsg.QUORUM_MARGIN_LEFT, it -> mayFail(1), 1);
    claim(UiMsg.QUORUM_LOST, it -> spare() == -1, 1);
    claim(UiMsg.QUORUM_NO_MARGIN, it -> mayFail(0));
    claim(UiMsg.QUORUM_LOST, it -> number(it, 0) == -spare());
    claim(HeadlineMsg.GOES_ON, it -> isServing() && mayFail(number(it, 0)));
    claim(HeadlineMsg.GOES_ON, it -> isServing() && mayFail(1), 1);
    claim(HeadlineMsg.GOES_ON_NO_MARGIN, it -> isServing() && mayFail(0));
    claim(
        HeadlineMsg.NO_QUORUM,
        it -> spare() < 0 && number(it, 0) - number(it, 2) == spare() && number(it, 1) == voters());
  }

  private void checkClients() {
    long now = state.nowMicros();
    RequestCounts recent =
        state.client().account().between(now - 3_000_000, now + 250_000).counts();
    boolean served = isServing() && recent.answered() > 0 && recent.notServed() == 0;
    claim(HeadlineMsg.CLIENTS_SERVED, it -> served && recent.fromReplica() == 0);
    claim(
        HeadlineMsg.CLIENTS_SERVED_AGAIN,
        it ->
            served
                && state.timeline().clients().closedIntervals().stream()
                    .anyMatch(period -> period.value() == ClientAvailability.UNAVAILABLE));
    claim(HeadlineMsg.CLIENTS_STALE, it -> served && recent.fromReplica() > 0);
    claim(
        HeadlineMsg.CLIENTS_SHARE,
        it -> recent.notServed() > 0 && number(it, 0) <= recent.answeredPercent());
    claim(HeadlineMsg.CLIENTS_WAITING, it -> recent.open() > 0);
    claim(
        HeadlineMsg.CLIENTS_WAITING_AND_MISSED,
        it -> recent.open() > 0 && state.client().account().total().counts().notServed() > 0);
    claim(HeadlineMsg.CLIENTS_READS_ONLY, it -> recent.answered() > 0);
    claim(HeadlineMsg.CLIENTS_NOT_KNOWN, it -> recent.ended() == 0);
    claim(HeadlineMsg.CLIENTS_IDLE, it -> !state.workload().enabled());
    for (ToleranceLevel level : ToleranceLevel.values()) {
      for (MessageKey message :
          List.<MessageKey>of(HeadlineMsg.LOW_TOLERANCE, HealingMsg.TOLERANCE_STAYS)) {
        claim(
            message,
            it -> state.degradation().tolerance() == level,
            DegradationFormatter.of(level));
      }
    }
  }

  private void checkData() {
    long intact =
        members().stream().filter(node -> node.canParticipate() && !state.isDamaged(node)).count();
    claim(HeadlineMsg.INTACT_COPIES, it -> intact == number(it, 0));
    claim(HeadlineMsg.INTACT_COPIES, it -> intact == 1, 1);
    claim(HeadlineMsg.INTACT_COPIES, it -> intact == 0, 0);
    Fact.WritesCounted writes = state.client().writes();
    long lost = writes == null ? 0 : Objects.requireNonNullElse(writes.lost(), 0L);
    claim(
        FrameMsg.WRITES,
        it -> writes != null && number(it, 0) == writes.acknowledged() && number(it, 1) == lost);
    claim(HeadlineMsg.WRITES_KEPT, it -> lost == 0 && !state.safety().hasViolation());
    claim(HeadlineMsg.REPAIRED, it -> !isDamaged(node(it.get(0))));
    claim(HeadlineMsg.AGREE_AGAIN, it -> state.detection().difference() == null);
  }

  private void checkFaults() {
    claim(HeadlineMsg.NODE_RUNS, it -> node(it.get(0)).status().isUp());
    claim(HeadlineMsg.NODE_CUT_OFF, it -> node(it.get(0)).cutOff());
    claim(HeadlineMsg.FOLLOWER_CUT_OFF, it -> node(it.get(0)).cutOff());
    claim(HeadlineMsg.FAULT_ACTIVE, it -> !state.faults().isEmpty());
    claim(HeadlineMsg.OVERLOAD, it -> !state.faults().isEmpty());
    for (HealingMsg normal :
        List.of(HealingMsg.DONE, HealingMsg.DONE_BY_ITSELF, HealingMsg.DONE_NOTHING)) {
      claim(
          normal,
          it ->
              isServing()
                  && state.faults().isEmpty()
                  && state.cutLinks().isEmpty()
                  && members().stream().allMatch(node -> node.isAvailable() && !isDamaged(node)));
    }
  }

  /** If the band has this message, its arguments must pass the test. */
  private void claim(MessageKey message, Predicate<List<String>> isTrue, Object... fixed) {
    String sample = i18n.text(message, fixed.length == 0 ? ARGUMENTS : fixed);
    String pattern = Pattern.quote(sample.replace(".0 ", " "));
    for (int i = 0; i < ARGUMENTS.length; i++) {
      String any =
          message == HeadlineMsg.FAULT_ACTIVE
                  || message == HeadlineMsg.CLIENTS_SERVED_AGAIN
                  || message == HealingMsg.DONE
              ? ".+"
              : "n?[\\d,.]+";
      pattern = pattern.replace(ARGUMENTS[i].toString(), "\\E(?<a" + i + ">" + any + ")\\Q");
    }
    Pattern sentence = Pattern.compile("(?<=^|\\. |。|。 )" + pattern + "(?=$|(?<=[.。]))");
    for (String text : texts) {
      Matcher found = sentence.matcher(text);
      if (found.find()
          && !isTrue.test(
              IntStream.range(0, found.groupCount())
                  .mapToObj(i -> found.group("a" + i))
                  .toList())) {
        wrong.add("“" + found.group() + "” in “" + text + "”");
      }
    }
  }

  private static long number(List<String> arguments, int index) {
    return Long.parseLong(arguments.get(index).replace(",", ""));
  }

  private ObservedNode node(String name) {
    return state.node(NodeId.of(Integer.parseInt(name.substring(1)))).orElseThrow();
  }

  private List<ObservedNode> members() {
    return state.nodes().stream().filter(node -> state.members().isMember(node.node())).toList();
  }

  private int voters() {
    return state.members().voters().size();
  }

  private boolean isDamaged(ObservedNode node) {
    return state.detection().isDamaged(node.node());
  }

  private boolean leads(String name) {
    ObservedNode node = node(name);
    return node.role() == Role.LEADER && node.canParticipate() && !node.staleLeader();
  }

  private boolean isServing() {
    return spare() >= 0 && state.nodes().stream().anyMatch(node -> leads(node.node().toString()));
  }

  private boolean mayFail(long nodes) {
    return PromisedReserve.isTrue(nodes, spare(), state);
  }

  /** By how many the voters that work together exceed a majority. */
  private int spare() {
    Topology now = state.topology();
    int fewestFatal =
        Sets.powerSet(now.running()).stream()
            .filter(left -> !new Topology(now.voters(), left, now.cut()).hasQuorum())
            .mapToInt(left -> now.running().size() - left.size())
            .min()
            .orElseThrow();
    return Math.min(
        now.availableCount(state.service().leader()) - (voters() / 2 + 1), fewestFatal - 1);
  }
}
