package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Text;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a session without a window.
 *
 * @param news receives lines for the user
 * @param problems receives errors and warnings, on any thread
 */
public record HeadlessConsole(HttpGateway http, Consumer<Text> news, Consumer<Text> problems) {
  /**
   * Starts the cluster, and closes it when this thread is interrupted.
   *
   * @param recordings where the run is recorded, or null to record nothing
   * @param data the user's data folder
   * @return false if the cluster could not be started
   */
  public boolean run(Cluster cluster, @Nullable Recordings recordings, Path data) {
    Session session = Session.of(cluster, recordings);
    FailureReporter failures = new FailureReporter(problems);
    try (session) {
      failures.watchRecording(session);
      session.serveHttp(http);
      session.serveTerminal(data);
      cluster.start().toCompletableFuture().get();
      announce();
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Path file = session.recording().file();
      news.accept(
          file == null
              ? Text.of(HttpMsg.STOPPED)
              : Text.of(HttpMsg.STOPPED_RECORDED, file.toString()));
    } catch (ExecutionException e) {
      failures.reportStart(session, e);
      return false;
    }
    return true;
  }

  private void announce() {
    http.curlLine()
        .ifPresent(line -> {
          news.accept(Text.of(HttpMsg.LISTENING, line));
          if (!http.needsToken()) {
            news.accept(Text.of(HttpMsg.TOKEN_FOR_LATER, http.tokenOption()));
          }
        });
    news.accept(Text.of(HttpMsg.RUNNING));
  }
}
