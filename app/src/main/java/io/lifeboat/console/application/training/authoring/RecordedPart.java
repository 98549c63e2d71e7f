package io.lifeboat.console.application.training.authoring;

import com.google.common.base.Ascii;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.training.demo.Demo.Condition;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.WaitCondition;
import io.lifeboat.console.application.training.drill.file.RecordedSteps;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** One action on the free stage, and what followed it until the next one. */
final class RecordedPart {
  private static final long LEAST_REST_MS = 3_000;
  private static final long MOST_REST_MS = 30_000;

  /** The stage needs this long to tell of an action. */
  private static final long TELLING_MS = 1_500;

  /** The events that a kind of step brings about with any seed, the most telling first. */
  private static final Map<String, List<Condition>> EVENTS =
      Map.of(
          "overload", List.of(Condition.DEGRADED, Condition.CONGESTED),
          "change-state", List.of(Condition.DIFFERENT),
          "start-workers", List.of(Condition.ONE_WORKER),
          "freeze-worker", List.of(Condition.TAKEOVER),
          "start", List.of(Condition.SERVICE_UP, Condition.ALL_RUNNING),
          "rearm", List.of(Condition.SERVICE_UP, Condition.ALL_RUNNING));

  private final List<ObjectNode> byRole = new ArrayList<>();
  private final List<ObjectNode> byName = new ArrayList<>();
  private final Episode episode;
  private final Map<Condition, WaitCondition> awaited = new EnumMap<>(Condition.class);
  private final Set<Condition> happened = EnumSet.noneOf(Condition.class);
  private final boolean heals;
  private final long startMs;
  private final boolean hadQuorum;
  private StagePicture picture;
  private ConsoleState state;
  private String caption = "";
  private long eventMs;
  private long lastMs;

  RecordedPart(
      Episode episode, boolean heals, StagePicture picture, ConsoleState state, long nowMs) {
    this.episode = episode;
    this.heals = heals;
    this.picture = picture;
    this.state = state;
    hadQuorum = state.topology().hasQuorum();
    startMs = nowMs;
    eventMs = nowMs;
    lastMs = nowMs;
    for (Condition each : Condition.values()) {
      WaitCondition condition = WaitCondition.from(state, each);
      if (!condition.isMet(state)) {
        awaited.put(each, condition);
      }
    }
  }

  boolean heals() {
    return heals;
  }

  long ageMs(long nowMs) {
    return nowMs - startMs;
  }

  StagePicture picture() {
    return picture;
  }

  void show(StagePicture next) {
    picture = next;
  }

  Episode episode() {
    return episode;
  }

  /** Returns false if a talk has no step for the command. */
  boolean add(Command command, ConsoleState before) {
    byName.addAll(new RecordedSteps(before, true).of(command));
    return byRole.addAll(new RecordedSteps(before, false).of(command));
  }

  List<ObjectNode> steps() {
    return List.copyOf(episode.namesNodes() ? byName : byRole);
  }

  void observe(ConsoleState next, String shownCaption, long nowMs) {
    Condition before = until();
    state = next;
    lastMs = nowMs;
    awaited.values().stream()
        .filter(each -> each.isMet(next))
        .forEach(each -> happened.add(each.what()));
    if (until() != before) {
      eventMs = nowMs;
    }
    if (caption.isEmpty() || nowMs - eventMs <= TELLING_MS) {
      caption = shownCaption;
    }
  }

  private Condition until() {
    if (steps().isEmpty() || state.clock().isPaused()) {
      return Condition.NOTHING;
    }
    ObjectNode last = steps().getLast();
    boolean hitsLeader =
        last.findValues("target").stream().anyMatch(it -> it.asString().equals("leader"))
            || last.path("groups").path(0).path(0).asString("").equals("leader");
    List<Condition> likely = new ArrayList<>();
    if (hadQuorum && !state.topology().hasQuorum()) {
      likely.add(Condition.SERVICE_DOWN);
    } else if (hitsLeader) {
      likely.add(Condition.NEW_LEADER);
    }
    likely.addAll(EVENTS.getOrDefault(last.path("do").asString(), List.of()));
    return likely.stream()
        .filter(happened::contains)
        .findFirst()
        // Whether the step has struck the leader depends on the seed.
        .orElse(
            happened.contains(Condition.NEW_LEADER) && state.topology().hasQuorum()
                ? Condition.LEADER_READY
                : Condition.NOTHING);
  }

  /**
   * A caption holds next time only if the part waits for its event, and it names no node and no
   * figure. Any other becomes a note.
   *
   * @param plainCaption what stands in for it then
   */
  ObjectNode toJson(String plainCaption, Messages messages) {
    boolean lasts =
        until() != Condition.NOTHING
            && !caption.isBlank()
            && caption.length() <= DemoParser.MAX_CAPTION_CHARS
            && caption.chars().noneMatch(Character::isDigit)
            && state.nodes().stream()
                .noneMatch(node -> caption.contains(state.system().nameOf(node.node())))
            && state.system().siteNames().stream().noneMatch(caption::contains);
    ObjectNode part =
        JsonMappers.ONE_LINE.createObjectNode().put("say", lasts ? caption : plainCaption);
    if (!lasts && !caption.isBlank()) {
      part.put(
          "notes",
          messages.get(
              TalkMsg.STAGE_SAID, Ascii.truncate(caption, DemoParser.MAX_CAPTION_CHARS, "…")));
    }
    if (picture != StagePicture.RING) {
      part.put("show", EnumNames.kebabCase(picture));
    }
    if (heals) {
      part.put("heal", true);
    }
    if (!steps().isEmpty()) {
      part.putArray("do").addAll(steps());
    }
    if (until() != Condition.NOTHING) {
      part.put("until", EnumNames.kebabCase(until()));
    }
    return part.put(
        "restMs", Math.clamp((lastMs - eventMs) / 1_000 * 1_000, LEAST_REST_MS, MOST_REST_MS));
  }
}
