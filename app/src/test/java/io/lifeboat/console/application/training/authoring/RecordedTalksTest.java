package io.lifeboat.console.application.training.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.healing.HealingProcedure;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.demo.StagePicture;
import io.lifeboat.console.application.training.drill.file.RecordedSteps;
import io.lifeboat.console.ui.side.faults.QuickFault;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Records seeded speakers in simulated time, and rehearses their talks with other seeds. */
@Timeout(300)
class RecordedTalksTest {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final int ACTIONS = 7;

  static LongStream seeds() {
    long first = Long.getLong("talk.firstSeed", 1);
    return LongStream.range(first, first + Long.getLong("talk.count", 50));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void recordedTalkPassesItsRehearsal(long seed) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    ClusterConfig config =
        ClusterConfig.defaults(seed)
            .withAlgorithm(random.nextInt(4) == 0 ? Algorithm.PAXOS : Algorithm.RAFT)
            .withTolerance(random.nextInt(4) == 0 ? ToleranceLevel.LOW : ToleranceLevel.MEDIUM);
    if (random.nextInt(3) == 0) {
      config = config.withSystem(SystemFiles.exampleWith(3));
    }
    String text;
    try (Speaker speaker = new Speaker(config)) {
      for (int i = 0; i < ACTIONS; i++) {
        speaker.actAtRandom(random);
        speaker.talk(Duration.ofSeconds(random.nextInt(3, 10)));
      }
      text = speaker.recording.text();
    }

    TalkRehearsal rehearsal =
        TalkRehearsal.of(DemoParser.parse("talk", text), seed + 1_000, EmbeddedCluster::new);

    assertThat(rehearsal.failures())
        .as(text)
        .map(each -> Messages.strict(Language.ENGLISH).format(each.words()))
        .isEmpty();
  }

  @Test
  @Tag("integration")
  void talkHasRolesEventsAndItsCluster() throws Exception {
    ClusterConfig config =
        ClusterConfig.defaults(7)
            .withSystem(SystemFiles.exampleWith(3))
            .withTolerance(ToleranceLevel.LOW);
    try (Speaker speaker = new Speaker(config)) {
      speaker.give(
          new NemesisCommand.KillNode(
              Objects.requireNonNull(speaker.state().service().leader()), 0));
      speaker.talk(Duration.ofSeconds(8));
      assertThat(TalkRecording.findObstacle(speaker.state()))
          .contains(Text.of(TalkMsg.NEEDS_HEALTH));
      speaker.heal();
      speaker.give(new ClockCommand.Pause());
      speaker.talk(Duration.ofSeconds(1));
      speaker.give(new ClockCommand.Step(null));
      speaker.talk(Duration.ofSeconds(1));

      Demo talk = DemoParser.parse("talk", speaker.recording.text());

      Messages english = Messages.strict(Language.ENGLISH);
      assertThat(talk.parts())
          .map(part -> part.steps().stream().map(Step::word).toList())
          .containsExactly(
              List.of(), List.of("kill"), List.of(), List.of("pause-clock"), List.of("step-clock"));
      assertThat(talk.part(2).say().english()).isEqualTo("Now we kill the leader.");
      assertThat(talk.part(2).until()).isEqualTo(Demo.Condition.NEW_LEADER);
      assertThat(Objects.requireNonNull(talk.part(2).notes()).in(english.language()))
          .contains("the stage said");
      assertThat(talk.part(3).heals()).isTrue();
      assertThat(talk.cluster().apply(1).system()).isEqualTo(config.system());
      assertThat(talk.cluster().apply(1).tolerance()).isEqualTo(ToleranceLevel.LOW);
    }
  }

  @Test
  void commandIsSpelledAsAStepOrLeftOut() {
    ConsoleState state = ConsoleState.BLANK;
    assertThat(new RecordedSteps(state, false).of(new OperatorCommand.FindKeys("a"))).isEmpty();
    assertThat(new RecordedSteps(state, false).of(new NemesisCommand.RevertFault("f1"))).isEmpty();
    assertThat(
            new RecordedSteps(state, false)
                .of(new SwitchCommand.ChooseLevel(null, "ann", "", null, false)))
        .map(ObjectNode::toString)
        .containsExactly("{\"do\":\"choose-level\",\"level\":\"auto\"}");
    assertThat(
            new RecordedSteps(state, false)
                .of(new SwitchCommand.SetSwitch(SwitchName.AUTO_REPAIR, false)))
        .map(ObjectNode::toString)
        .containsExactly("{\"do\":\"switch\",\"name\":\"auto-repair\",\"on\":false}");
  }

  /** Acts on the free stage of a simulated cluster. */
  private static final class Speaker implements AutoCloseable {
    private final EmbeddedCluster cluster;
    private final ConsoleStore store;
    private final CommandService commands;
    private final TalkRecording recording;
    private StagePicture picture = StagePicture.RING;
    private long nowMs;

    Speaker(ClusterConfig config) throws InterruptedException {
      SystemDescription system = config.system();
      cluster =
          new EmbeddedCluster(
              config
                  .withSize(5)
                  .withTimeouts(
                      ClusterConfig.electionTimeoutMsFor(system),
                      ClusterConfig.heartbeatMsFor(system))
                  .withPolicy(DemoParser.policy())
                  .withAccess(Access.FULL)
                  .withTime(TimeMode.SIMULATED));
      store = ConsoleStore.of(cluster);
      commands = new CommandService(cluster, store::latest);
      TrainingClusters.start(cluster);
      cluster.environment().sleep(Duration.ofSeconds(5));
      assertThat(TalkRecording.findObstacle(state())).isEmpty();
      recording = new TalkRecording(state(), picture, Messages.of(Language.ENGLISH), nowMs);
      talk(Duration.ofSeconds(2));
    }

    ConsoleState state() {
      return store.latest();
    }

    void talk(Duration time) throws InterruptedException {
      for (long end = nowMs + time.toMillis(); nowMs < end; nowMs += TICK.toMillis()) {
        recording.observe(
            state(),
            picture,
            Messages.of(Language.ENGLISH)
                .forSystem(state().system())
                .format(Headline.of(state()).sentence()),
            nowMs);
        cluster.environment().sleep(TICK);
      }
    }

    void give(Command command) {
      if (commands.check(command, state()).isAllowed()) {
        assertThat(recording.add(command, state(), nowMs)).as("%s", command).isTrue();
        commands.submit(command);
      }
    }

    void heal() throws InterruptedException {
      HealingProcedure healing =
          new HealingProcedure(
              state(),
              "",
              false,
              (command, now) -> commands.check(command, now).isAllowed(),
              nowMs * 1_000_000);
      while (!healing.isFinished()) {
        for (Command command : healing.nextCommands(state(), nowMs * 1_000_000)) {
          assertThat(recording.addHealing(state(), nowMs)).isTrue();
          commands.submit(command);
        }
        talk(TICK);
      }
    }

    /** Like a speaker, it mostly repairs one thing before it breaks the third. */
    void actAtRandom(Random random) throws InterruptedException {
      NodeId node = NodeId.of(random.nextInt(1, 6));
      boolean isKilled = state().node(node).orElseThrow().status() == NodeStatus.KILLED;
      switch (state().faults().size() >= 2 ? random.nextInt(2) : random.nextInt(12)) {
        case 0 -> heal();
        case 1 ->
            give(
                isKilled
                    ? new OperatorCommand.StartNode(node)
                    : new NemesisCommand.KillNode(node, 0));
        case 2 -> picture = picture.next();
        case 3 -> give(new NemesisCommand.IsolateNode(node, 0));
        case 4 ->
            give(
                state().system().hasSites()
                    ? new NemesisCommand.LoseSite(
                        state().system().siteNames().get(random.nextInt(3)), 0)
                    : new OperatorCommand.TransferLeadership(node));
        case 5 ->
            give(
                new SwitchCommand.ForceSwitch(
                    DegradeSwitch.values()[random.nextInt(DegradeSwitch.values().length)],
                    SwitchPosition.FORCED_ON,
                    "ann",
                    "",
                    null,
                    false));
        case 6 -> stepClock();
        default ->
            QuickFault.values()[random.nextInt(QuickFault.values().length)]
                .command(state(), 0)
                .ifPresent(this::give);
      }
    }

    private void stepClock() throws InterruptedException {
      for (Command command :
          List.of(
              new ClockCommand.Pause(), new ClockCommand.Step(null), new ClockCommand.Resume())) {
        give(command);
        talk(Duration.ofSeconds(2));
      }
    }

    @Override
    public void close() {
      cluster.close();
      store.close();
    }
  }
}
