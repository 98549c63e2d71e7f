package io.lifeboat.cluster.process;

import static io.lifeboat.cluster.model.RequestPriority.NORMAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.client.ClientAnswer;
import io.lifeboat.cluster.client.ClientRequest;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.ExternalEngine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.WorkloadSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("integration")
@Timeout(300)
class OldLoadKeysTest {
  private static final int LOAD_KEYS = 30;
  private static final String LOAD_VALUE = "1" + ".".repeat(15);
  private static final String WRITTEN_NOW = "run-m0000000/k1";

  @ParameterizedTest
  @EnumSource(EngineKind.class)
  void deletesOnlyLoadKeysOfEarlierRuns(EngineKind engine, @TempDir Path data) {
    assumeTrue(
        !(Engine.of(engine) instanceof ExternalEngine external)
            || external.unavailableReason().isEmpty());
    ClusterConfig config =
        Driven.three()
            .withEngine(engine)
            .withDataDirectory(data)
            .withWorkload(new WorkloadSettings(true, 100, 100, LOAD_KEYS, 100, null));
    Map<String, String> own =
        new HashMap<>(Map.of("run-book", LOAD_VALUE, "run-20260101/k1", LOAD_VALUE));
    // More than one page of keys that stay, in front of the load's.
    for (int i = 0; i < 10; i++) {
      own.put("run-keystone/k" + i, "42");
    }
    String oldKey;
    try (Driven run = new Driven(config)) {
      oldKey = awaitLoadKey(run);
      own.forEach((key, value) -> write(run, key, value));
      awaitKeyCount(run, own.size() + 1 + LOAD_KEYS);
    }

    try (Driven run = new Driven(config)) {
      own.put(WRITTEN_NOW, LOAD_VALUE);
      write(run, WRITTEN_NOW, LOAD_VALUE);
      awaitKeyCount(run, own.size() + 1 + 2 * LOAD_KEYS);
      assertThat(send(run, new ClientRequest.Put(oldKey, "v", NORMAL)))
          .isInstanceOf(ClientAnswer.Refused.class);
      serve(run, new ClientRequest.Delete(oldKey, NORMAL));

      assertThat(run.outcome(new OperatorCommand.DeleteOldLoad()).explanation())
          .isEqualTo(Explanation.OLD_LOAD_DELETED.of(LOAD_KEYS - 1L));

      awaitKeyCount(run, own.size() + 1 + LOAD_KEYS);
      own.forEach((key, value) ->
          assertThat(serve(run, new ClientRequest.Get(key, NORMAL)).value()).isEqualTo(value));
      assertThat(run.outcome(new OperatorCommand.DeleteOldLoad()).explanation())
          .isEqualTo(Explanation.NO_OLD_LOAD.of());
      assertThat(send(run, new ClientRequest.Delete(awaitLoadKey(run), NORMAL)))
          .isInstanceOfSatisfying(
              ClientAnswer.Refused.class,
              refused -> assertThat(refused.cause()).isEqualTo(ClientAnswer.Cause.FORBIDDEN));
      run.assertNothingIsLost();
      assertThat(run.facts.all(Fact.KeysDeleted.class)).isEmpty();
    }
  }

  private static void write(Driven run, String key, String value) {
    run.eventually(() -> new OperatorCommand.ClientWrite(key, value));
  }

  private static ClientAnswer send(Driven run, ClientRequest request) {
    return run.cluster.send(request).toCompletableFuture().join();
  }

  private static ClientAnswer.Served serve(Driven run, ClientRequest request) {
    return (ClientAnswer.Served)
        Awaitility.await().until(() -> send(run, request), ClientAnswer.Served.class::isInstance);
  }

  private static void awaitKeyCount(Driven run, int count) {
    run.until(
        count + " keys",
        () -> {
          List<Fact.ValuesSampled> samples = run.facts.all(Fact.ValuesSampled.class);
          return !samples.isEmpty() && samples.getLast().keyCount() == count;
        });
  }

  /** A search finds a key of the current load without its prefix. */
  private static String awaitLoadKey(Driven run) {
    run.ok(new OperatorCommand.FindKeys("k29"));
    return Awaitility.await()
        .until(
            () ->
                run.facts.all(Fact.ValuesSampled.class).stream()
                    .flatMap(sample -> sample.keys().stream().map(KeySample::key))
                    .filter(key -> key.endsWith("/k29"))
                    .max(String::compareTo),
            Optional::isPresent)
        .orElseThrow();
  }
}
