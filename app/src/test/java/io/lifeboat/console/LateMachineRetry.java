package io.lifeboat.console;

import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.environment.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.opentest4j.TestAbortedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a failed test that {@link NeedsTiming} once, if the machine was measurably late during
 * it. Registered for all test classes, so that the repeat follows every other clean-up.
 */
public final class LateMachineRetry
    implements BeforeEachCallback, TestExecutionExceptionHandler, AfterEachCallback {
  /** Names the file that lists the repeated tests, which {@code lifeboat test} prints. */
  static final String LIST = "lifeboat.repeated.list";

  /** Milliseconds of delay that the test of this class adds to the measured ones. */
  static final String PLANTED_DELAY = "lifeboat.repeated.plantedDelay";

  private static final String IS_REPEAT = "lifeboat.repeated";
  private static final Logger log = LoggerFactory.getLogger(LateMachineRetry.class);

  private record Watch(SchedulingDelayMeter meter, long startNanos) implements AutoCloseable {
    @Override
    public void close() {
      meter.close();
    }
  }

  private static ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(ExtensionContext.Namespace.create(LateMachineRetry.class));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (AnnotationSupport.isAnnotated(context.getTestMethod(), NeedsTiming.class)
        || AnnotationSupport.isAnnotated(context.getTestClass(), NeedsTiming.class)) {
      store(context)
          .put(
              Watch.class,
              new Watch(SchedulingDelayMeter.start(Environment.system()), System.nanoTime()));
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    Watch watch = store(context).get(Watch.class, Watch.class);
    if (watch == null || failure instanceof TestAbortedException) {
      throw failure;
    }
    long lateMs =
        watch.meter.totalMs()
            + context.getConfigurationParameter(PLANTED_DELAY, Long::valueOf).orElse(0L);
    long tookMs = Duration.ofNanos(System.nanoTime() - watch.startNanos).toMillis();
    if (!SchedulingDelayMeter.isOverloaded(lateMs, tookMs)) {
      throw failure;
    }
    AssertionError late =
        new AssertionError(
            "The machine was too late for this test: threads ran %d ms late in %d ms"
                .formatted(lateMs, tookMs),
            failure);
    if (context.getConfigurationParameter(IS_REPEAT).isPresent()) {
      throw late;
    }
    store(context).put(AssertionError.class, late);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    AssertionError first = store(context).get(AssertionError.class, AssertionError.class);
    if (first == null) {
      return;
    }
    log.warn("{} is repeated", context.getUniqueId(), first);
    note(context, first);
    TestExecutionSummary repeat = repeat(context);
    if (repeat.getTotalFailureCount() > 0) {
      Throwable second = repeat.getFailures().getFirst().getException();
      AssertionError both = new AssertionError("Failed twice. " + second.getMessage(), second);
      both.addSuppressed(first);
      throw both;
    }
    if (repeat.getTestsSucceededCount() != 1) {
      throw first;
    }
  }

  private static void note(ExtensionContext context, AssertionError first) throws IOException {
    String line =
        "%s %s. %s"
            .formatted(
                context.getRequiredTestClass().getSimpleName(),
                context.getDisplayName(),
                first.getMessage());
    Path list =
        Path.of(context.getConfigurationParameter(LIST).orElse("target/repeated-tests.txt"));
    Files.write(list, List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static TestExecutionSummary repeat(ExtensionContext context) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectUniqueId(context.getUniqueId()))
                .configurationParameter(IS_REPEAT, "yes")
                .configurationParameter(
                    PLANTED_DELAY, context.getConfigurationParameter(PLANTED_DELAY).orElse("0"))
                .build(),
            listener);
    return listener.getSummary();
  }
}
