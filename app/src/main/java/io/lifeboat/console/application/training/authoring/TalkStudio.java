package io.lifeboat.console.application.training.authoring;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.demo.Demo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What making talks needs for as long as the console runs, although its clusters change. */
public final class TalkStudio implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TalkStudio.class);

  /** A rehearsal starts when the speaker has stopped changing the talk for this long. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  private final TalkLibrary library;
  private final Function<ClusterConfig, ? extends Cluster> clusters;
  private final Map<Path, ExportJob> exports = new ConcurrentHashMap<>();
  private @Nullable Thread rehearsal;

  public TalkStudio(TalkLibrary library, Function<ClusterConfig, ? extends Cluster> clusters) {
    this.library = library;
    this.clusters = clusters;
  }

  public TalkLibrary library() {
    return library;
  }

  /** Rehearses in the background, in place of the last talk, whose result then never comes. */
  public synchronized CompletableFuture<TalkRehearsal> rehearse(Demo demo) {
    stopRehearsal();
    CompletableFuture<TalkRehearsal> result = new CompletableFuture<>();
    rehearsal =
        Thread.ofPlatform()
            .daemon()
            .name("rehearsal")
            .start(() -> {
              try {
                if (!Environment.system().await(result, QUIET)) {
                  result.complete(
                      TalkRehearsal.of(
                          demo, ThreadLocalRandom.current().nextInt(1_000_000), clusters));
                }
              } catch (InterruptedException _) {
                result.cancel(false);
              } catch (RuntimeException e) {
                log.warn("A rehearsal could not be played", e);
                result.completeExceptionally(e);
              }
            });
    return result;
  }

  /** Leaves the processor to the stage. */
  public synchronized void stopRehearsal() {
    if (rehearsal != null) {
      rehearsal.interrupt();
    }
  }

  public void export(Demo demo, Path target, Language language, boolean isDark) throws IOException {
    stopRehearsal();
    exports.values().forEach(ExportJob::cancel);
    exports.clear();
    exports.put(
        Objects.requireNonNull(demo.file()), ExportJob.start(demo, target, language, isDark));
  }

  /** The last export, if it is of the talk in this file. */
  public Optional<ExportJob> exportOf(Path file) {
    return Optional.ofNullable(exports.get(file));
  }

  @Override
  public void close() {
    stopRehearsal();
    exports.values().forEach(ExportJob::cancel);
  }
}
