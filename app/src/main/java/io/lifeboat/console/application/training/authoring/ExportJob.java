package io.lifeboat.console.application.training.authoring;

import io.lifeboat.console.application.files.OwnCommand;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** An export that runs as another process, because it needs a window on no screen. */
public final class ExportJob {
  private static final int MAX_PROBLEMS = 5;

  private final Process process;
  private final Path target;
  private final int parts;
  private final File talk;
  private final long talkModified;
  private final AtomicInteger lines = new AtomicInteger();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final Thread problemReader;
  private volatile boolean isCancelled;

  private ExportJob(Process process, Path target, Demo demo) {
    this.process = process;
    this.target = target;
    parts = demo.parts().size();
    talk = Objects.requireNonNull(demo.file()).toFile();
    talkModified = talk.lastModified();
    Thread.ofVirtual()
        .start(() -> process.inputReader().lines().forEach(_ -> lines.incrementAndGet()));
    problemReader =
        Thread.ofVirtual().start(() -> process.errorReader().lines().forEach(this::addProblem));
  }

  /** Starts to export a talk that has a file. */
  public static ExportJob start(Demo demo, Path target, Language language, boolean isDark)
      throws IOException {
    List<String> command = new ArrayList<>(OwnCommand.words());
    command.addAll(
        List.of(
            "present",
            String.valueOf(demo.file()),
            "--export",
            target.toAbsolutePath().toString(),
            "--lang",
            language.tag(),
            "--theme",
            isDark ? "dark" : "light"));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().remove(OwnCommand.LAUNCHER_VARIABLE);
    return new ExportJob(builder.start(), target, demo);
  }

  private void addProblem(String line) {
    problems.add(line);
    if (problems.size() > MAX_PROBLEMS) {
      problems.removeFirst();
    }
  }

  public boolean isRunning() {
    return process.isAlive() || problemReader.isAlive();
  }

  /** The process prints one line at its start, and one for each part. */
  private int recordedParts() {
    return Math.clamp(lines.get() - 1L, 0, parts);
  }

  /** From 0 to 1. */
  public double progress() {
    return (double) recordedParts() / parts;
  }

  public Text status() {
    if (isRunning()) {
      return Text.of(TalkMsg.EXPORTING, recordedParts(), parts);
    } else if (isCancelled) {
      return Text.of(TalkMsg.EXPORT_CANCELLED);
    }
    String said = String.join("\n", problems);
    boolean isWritten = lines.get() > parts + 1;
    return process.exitValue() == 0
        ? Text.of(
            talk.lastModified() == talkModified ? TalkMsg.EXPORTED : TalkMsg.EXPORTED_EARLIER,
            target)
        : isWritten
            ? Text.of(TalkMsg.EXPORTED_BUT, target, said)
            : Text.of(TalkMsg.EXPORT_FAILED, said);
  }

  public void cancel() {
    if (process.isAlive()) {
      isCancelled = true;
      process.descendants().forEach(ProcessHandle::destroy);
      process.toHandle().destroy();
    }
  }
}
