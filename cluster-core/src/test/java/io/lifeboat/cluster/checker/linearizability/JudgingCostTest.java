package io.lifeboat.cluster.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.linearizability.RandomHistory.Mix;
import io.lifeboat.cluster.model.ClientOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a judgement costs; prints the figures of docs/measurements.md. */
@Tag("bench")
class JudgingCostTest {
  private static final int OPERATIONS = 10_000;
  private static final int KEYS = 10_000;
  private static final int OPERATIONS_OF_A_KEY = 100;

  @Test
  void measuresCostForOneKey() {
    for (Mix mix : List.of(Mix.REGISTER, Mix.SWAPS, Mix.APPENDS)) {
      for (int clients : new int[] {1, 5, 20}) {
        for (int values : new int[] {0, 5}) {
          if (mix == Mix.APPENDS && values > 0) {
            continue;
          }
          List<ClientOperation> history =
              new RandomHistory(1, mix, values, mix == Mix.REGISTER ? 1 : 0)
                  .correct(OPERATIONS, clients);
          print(
              mix + ", " + clients + " clients, " + (values == 0 ? "unique" : values) + " values",
              history);
        }
      }
    }
  }

  @Test
  void measuresCostForManyKeys() {
    List<ClientOperation> history = new ArrayList<>();
    for (int key = 0; key < KEYS; key++) {
      String name = "key" + key;
      for (ClientOperation one :
          new RandomHistory(key, Mix.REGISTER, 0, 0).correct(OPERATIONS_OF_A_KEY, 5)) {
        history.add(
            new ClientOperation(
                one.client(),
                name,
                one.action(),
                one.argument(),
                one.expected(),
                one.result(),
                one.ending(),
                one.calledMicros(),
                one.endedMicros(),
                null,
                null));
      }
    }
    print("10,000 keys", history);
  }

  @Test
  void measuresCostOfLiveMonitoring() {
    List<ClientOperation> history = new RandomHistory(1, Mix.REGISTER, 0, 1).correct(OPERATIONS, 5);
    history.sort(
        Comparator.comparingLong(
            one -> Objects.requireNonNullElse(one.endedMicros(), one.calledMicros() + 100)));
    LinearizabilityMonitor monitor =
        new LinearizabilityMonitor(LinearizabilityMonitor.LIVE, StartingValue.ABSENT);
    long before = processorNanos();
    for (int at = 0; at < history.size(); at += 5) {
      List<ClientOperation> some = history.subList(at, Math.min(history.size(), at + 5));
      monitor.add(some, some.getFirst().calledMicros() - 100);
    }
    monitor.add(List.of(), Long.MAX_VALUE);
    double micros = (processorNanos() - before) / 1e3 / history.size();
    write(
        String.format(
            Locale.ROOT,
            "live: %s, %.1f µs of a processor an operation, %.3f %% at 50 a second%n",
            monitor.result().verdict(),
            micros,
            micros * 50 / 1e6 * 100));
  }

  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private static void print(String what, List<ClientOperation> history) {
    long before = System.nanoTime();
    LinearizabilityResult result =
        LinearizabilityChecker.check(history, CheckLimits.STANDARD, StartingValue.ABSENT);
    double millis = (System.nanoTime() - before) / 1e6;
    write(
        String.format(
            Locale.ROOT,
            "%s: %d operations, %s, %.0f ms%n",
            what,
            history.size(),
            result.verdict(),
            millis));
    assertThat(result.verdict()).isNotEqualTo(Verdict.BROKEN);
  }

  private static void write(String line) {
    try {
      Files.writeString(
          Path.of("target", "judging-cost.md"),
          line,
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
