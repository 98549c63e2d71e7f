package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.HttpMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Reports in lines what a window shows in dialogs. */
record FailureReporter(Consumer<Text> problems) {
  void watchRecording(Session session) {
    Text problem = session.recording().problem();
    if (problem != null) {
      report(Failure.RECORDING, problem);
    }
    session
        .recording()
        .addListeners(
            session.store()::show, reason -> report(Failure.RECORDING_STOPPED, reason), problems);
  }

  /** Also deletes the empty recording of the closed session. */
  void reportStart(Session session, ExecutionException e) {
    Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
    report(Failure.of(cause), Phrases.toText(Phrase.of(cause)));
    session.recording().discard();
  }

  private void report(Failure failure, Object reason) {
    problems.accept(Text.of(HttpMsg.FAILURE, failure.code(), Text.of(failure.headline()), reason));
  }
}
