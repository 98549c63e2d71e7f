package io.lifeboat.console.application.training.authoring;

import com.google.common.base.Ascii;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.demo.WaitCondition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Turns what a speaker does on the free stage into the parts of a talk. */
public final class TalkRecording {
  /** Switches that flip within this time come from one key or click. */
  private static final long ONE_ACTION_MS = 300;

  /** A picture that comes sooner belongs to the last action, or to the search for a picture. */
  private static final long PASSING_MS = 1_500;

  private final ObjectNode head = JsonMappers.ONE_LINE.createObjectNode();
  private final List<RecordedPart> parts = new ArrayList<>();
  private final Messages messages;
  private final Set<String> writtenKeys = new HashSet<>();

  /** Starts with a part that gives a new cluster the settings of this one. */
  public TalkRecording(ConsoleState state, StagePicture picture, Messages messages, long nowMs) {
    this.messages = messages;
    SystemDescription system = state.system();
    head.put("title", system.name().isEmpty() ? messages.get(TalkMsg.NEW_TITLE) : system.name());
    if (system.size() == 0) {
      head.put("nodes", state.members().all().size());
    }
    if (!system.equals(SystemDescription.NONE)) {
      head.set("system", JsonMappers.tree(SystemFormat.write(system)));
    }
    head.put("algorithm", state.run().algorithm().word());
    head.put("tolerance", EnumNames.kebabCase(toleranceOf(state)));
    RecordedPart opening =
        new RecordedPart(new Episode(state), false, picture, state, nowMs - PASSING_MS);
    settingsOf(state).forEach(command -> opening.add(command, state));
    parts.add(opening);
  }

  /** Why no talk can start from this state; empty if one can. */
  public static Optional<Text> findObstacle(ConsoleState state) {
    if (state.run().engine().isExternal()) {
      return Optional.of(Text.of(TalkMsg.NEEDS_OWN_ENGINE, state.run().engine().word()));
    }
    boolean isLikeNew =
        WaitCondition.isHealthy(state)
            && !state.clock().isPaused()
            && HealingProcedure.describeDeviations(state).isEmpty();
    return isLikeNew ? Optional.empty() : Optional.of(Text.of(TalkMsg.NEEDS_HEALTH));
  }

  private static ToleranceLevel toleranceOf(ConsoleState state) {
    return Objects.requireNonNullElse(state.degradation().tolerance(), ToleranceLevel.MEDIUM);
  }

  private static List<Command> settingsOf(ConsoleState state) {
    List<Command> settings = new ArrayList<>();
    if (!state.workload().equals(WorkloadSettings.DEFAULT)) {
      settings.add(new OperatorCommand.SetWorkload(state.workload()));
    }
    PolicySource policy = state.degradation().policy().source();
    if (policy != null && toleranceOf(state).degrades() && !policy.equals(DemoParser.policy())) {
      settings.add(new SwitchCommand.ActivatePolicy(policy, ""));
    }
    LeaseTimes times = state.work().workers().times();
    if (times != null) {
      settings.add(
          new OperatorCommand.StartWorkers(
              times.leaseMs(), times.renewDeadlineMs(), times.retryMs()));
    }
    for (SwitchName name : SwitchName.values()) {
      boolean on = state.switchesOn().contains(name);
      if (on != NotOffered.switchesOf(state.run().engine(), toleranceOf(state)).contains(name)) {
        settings.add(new SwitchCommand.SetSwitch(name, on));
      }
    }
    return settings;
  }

  public int size() {
    return parts.size();
  }

  /** Takes what the stage shows, ten times a second. */
  public void observe(ConsoleState state, StagePicture picture, String caption, long nowMs) {
    RecordedPart last = parts.getLast();
    if (picture != last.picture()) {
      if (last.ageMs(nowMs) < PASSING_MS) {
        last.show(picture);
      } else {
        addIfValid(new RecordedPart(last.episode(), false, picture, state, nowMs));
      }
    }
    parts.getLast().observe(state, caption, nowMs);
  }

  /** Records a step of <i>Heal all</i>. Returns false if the talk is full. */
  public boolean addHealing(ConsoleState state, long nowMs) {
    RecordedPart last = parts.getLast();
    return parts.reversed().stream()
            .filter(part -> part.heals() || !part.steps().isEmpty())
            .limit(1)
            .anyMatch(RecordedPart::heals)
        || addIfValid(new RecordedPart(last.episode(), true, last.picture(), state, nowMs));
  }

  /** Records a command before it runs. Returns false if a talk cannot repeat it, or is full. */
  public boolean add(Command command, ConsoleState state, long nowMs) {
    RecordedPart last = parts.getLast();
    if (last.ageMs(nowMs) < ONE_ACTION_MS
        && command instanceof SwitchCommand.ForceSwitch
        && last.steps().size() < DegradeSwitch.values().length) {
      return last.add(command, state);
    }
    Episode episode = Episode.canStart(state) ? new Episode(state) : last.episode();
    RecordedPart part = new RecordedPart(episode, false, last.picture(), state, nowMs);
    if (!part.add(command, state) || !addIfValid(part)) {
      return false;
    }
    episode.add(command, state);
    if (command instanceof NemesisCommand.ChangeState damage
        && damage.initial() != null
        && writtenKeys.add(damage.key())) {
      // The user's cluster has had this key from its start.
      parts.getFirst().add(new OperatorCommand.ClientWrite(damage.key(), damage.initial()), state);
    }
    return true;
  }

  private boolean addIfValid(RecordedPart part) {
    parts.add(part);
    boolean isValid = isValid();
    if (!isValid) {
      parts.removeLast();
    }
    return isValid;
  }

  private boolean isValid() {
    return parse(toJson(_ -> "?")).isPresent();
  }

  private static Optional<Demo> parse(ObjectNode talk) {
    try {
      return Optional.of(DemoParser.parse("talk", talk.toString()));
    } catch (BadScenarioException _) {
      return Optional.empty();
    }
  }

  private ObjectNode toJson(IntFunction<String> plainCaption) {
    ObjectNode talk = head.deepCopy();
    ArrayNode written = talk.putArray("parts");
    for (int i = 0; i < parts.size(); i++) {
      ObjectNode part =
          written.addObject().setAll(parts.get(i).toJson(plainCaption.apply(i), messages));
      Episode episode = parts.get(i).episode();
      if (i > 0 && !episode.equals(parts.get(i - 1).episode())) {
        // The audience should not see the leader change just before a fault, if that can be
        // avoided.
        ObjectNode calm =
            i == 1 || parts.get(i - 1).steps().isEmpty() ? (ObjectNode) written.get(i - 1) : part;
        episode.preparation().ifPresent(step -> calm.withArrayProperty("do").insert(0, step));
      }
    }
    return talk;
  }

  /** The text of the talk's file. */
  public String text() {
    Optional<Demo> draft = parse(toJson(_ -> "?"));
    return TalkDocument.format(
        toJson(index -> draft.map(demo -> plainCaption(index, demo.part(index + 1))).orElse("?")));
  }

  private String plainCaption(int index, Demo.Part part) {
    if (part.heals()) {
      return messages.get(TalkMsg.CAPTION_HEAL);
    } else if (index > 0 && !parts.get(index).steps().isEmpty()) {
      return Ascii.truncate(
          messages.get(TalkMsg.CAPTION_STEPS, part.actions().getLast()),
          DemoParser.MAX_CAPTION_CHARS,
          "…");
    }
    return messages.get(
        switch (part.show()) {
          case RING, LOG, SLOTS, TAKEOVER -> TalkMsg.CAPTION_RING;
          case REPLICAS -> TalkMsg.CAPTION_REPLICAS;
          case TRAFFIC -> TalkMsg.CAPTION_TRAFFIC;
        });
  }
}
