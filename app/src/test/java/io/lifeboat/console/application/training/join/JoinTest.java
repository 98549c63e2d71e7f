package io.lifeboat.console.application.training.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.process.LineChannel;
import io.lifeboat.cluster.process.LineQueue;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.files.SocketFile;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.instructor.InstructorLedExercise;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A trainee at the socket of a real exercise. */
@Timeout(300)
@Tag("integration")
class JoinTest {
  @TempDir Path data;
  private final List<String> wire = new CopyOnWriteArrayList<>();
  private final List<JoinMessage> received = new CopyOnWriteArrayList<>();

  @Test
  void traineePlaysWithoutSeeingAnswers() throws Exception {
    Drill drill = BuiltInDrills.load("the-leader-dies");
    Path file = ExerciseSocket.pathIn(data);
    try (EmbeddedCluster cluster = new EmbeddedCluster(drill.initialCluster().config(7));
        DrillSession session = DrillSession.of(cluster, drill, 7);
        var _ = new ExerciseSocket(file, new InstructorLedExercise(cluster), session)) {
      cluster.start().toCompletableFuture().join();
      try (SocketChannel channel = SocketFile.connect(file)) {
        LineQueue out = new LineQueue("test", Channels.newOutputStream(channel));
        Thread.ofPlatform()
            .daemon()
            .start(() ->
                LineChannel.read(
                    Channels.newInputStream(channel),
                    line -> {
                      wire.add(line);
                      received.add(JoinJson.read(line, JoinMessage.Down.class));
                    }));
        out.send(JoinJson.write(new JoinMessage.Introduce(UUID.randomUUID(), "Ada")));
        await(JoinMessage.Seen.class, seen -> seen.fact().fact() instanceof Fact.ClusterStarting);
        await(
            JoinMessage.Standing.class,
            now ->
                now.drill().phase() == DrillStatus.Phase.RUNNING && !now.drill().tasks().isEmpty());
        cluster
            .submit(new NemesisCommand.IsolateNode(NodeId.of(2), 0), Actor.INSTRUCTOR)
            .outcome()
            .toCompletableFuture()
            .join();
        out.send(JoinJson.write(new JoinMessage.Submit(1, new NemesisCommand.RevertFault("f1"))));
        await(
            JoinMessage.Completed.class,
            done ->
                done.outcome() instanceof Outcome.Fail fail
                    && fail.reason() == FailReason.NOT_ALLOWED);
        await(
            JoinMessage.Seen.class,
            seen ->
                seen.fact().fact() instanceof Fact.CommandRequested request
                    && request.command() instanceof NemesisCommand.RevertFault);
        out.send(JoinJson.write(new JoinMessage.Submit(2, new LogbookCommand.Attend("Bo", true))));
        await(
            JoinMessage.Completed.class,
            done -> done.id() == 2 && done.outcome() instanceof Outcome.Fail);
        String sixChoices = "\"choices\":\\[(\"\\w+\",){5}\"\\w+\"]";
        assertThat(String.join("\n", wire).replaceAll(sixChoices, ""))
            .doesNotContain("isolate", "ISOLATE", "link-cut", "leader-killed", "LEADER_KILLED")
            .doesNotContain(drill.tasks().stream().map(task -> task.notMet().english()).toList());
        out.send(JoinJson.write(new JoinMessage.GiveUp()));
        await(
            JoinMessage.Debriefed.class,
            end ->
                end.debrief().drill().id().equals(drill.id())
                    && Messages.strict(Language.CHINESE)
                        .format(end.debrief().score().lines().getFirst().why())
                        .matches(".*\\p{IsHan}.*"));
        out.close();
      }
    }
    assertThat(file).doesNotExist();
  }

  private <T> void await(Class<T> kind, Predicate<T> which) {
    Awaitility.await(kind.getSimpleName())
        .atMost(Duration.ofMinutes(1))
        .until(() -> received.stream().filter(kind::isInstance).map(kind::cast).anyMatch(which));
  }
}
