package io.lifeboat.console.cli.hunt;

import io.lifeboat.cluster.hunt.Finding;
import io.lifeboat.cluster.hunt.HuntListener;
import io.lifeboat.cluster.hunt.HuntProgress;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.ProgressLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Prints the progress of a hunt, and keeps its findings. */
final class HuntOutput implements HuntListener {
  /** A log file gets a line this often; a terminal has one line that is updated. */
  private static final long LINE_EVERY_MS = 30_000;

  private static final int MAX_REPEATS_KEPT = 20;

  private final PrintWriter out;
  private final Messages messages;
  private final boolean verbose;
  private final Path folder;
  private final FindingFiles findings;
  private final FindingFiles repeats;
  private final ProgressLine line;
  private final Map<Long, Finding> unfinished = new LinkedHashMap<>();
  private long elapsedMs;
  private long printedMs;
  private int repeatsKept;

  HuntOutput(PrintWriter out, Messages messages, Path folder, TimeMode time, boolean verbose) {
    this.out = out;
    this.messages = messages;
    this.verbose = verbose;
    this.folder = folder;
    this.findings = new FindingFiles(folder, messages, time);
    this.repeats = new FindingFiles(folder.resolve("repeats"), messages, time);
    this.line = new ProgressLine(out);
  }

  @Override
  public void onProgress(HuntProgress progress) {
    elapsedMs = progress.elapsedMs();
    String text =
        unfinished.values().stream()
            .findFirst()
            .map(finding ->
                messages.get(
                    HuntMsg.PROGRESS_SHRINKING,
                    time(),
                    seed(finding),
                    finding.plan().size(),
                    progress.extraRuns()))
            .orElseGet(() ->
                messages.get(
                    HuntMsg.PROGRESS,
                    time(),
                    progress.runs(),
                    progress.undecided(),
                    progress.findings(),
                    progress.atOnce()));
    if (line.isShown()) {
      line.update(text, false);
    } else if (elapsedMs - printedMs >= LINE_EVERY_MS) {
      printedMs = elapsedMs;
      print(text);
    }
  }

  @Override
  public void onUndecided(long seed, String reason) {
    if (verbose) {
      print(messages.get(HuntMsg.UNDECIDED, time(), String.valueOf(seed), reason));
    }
  }

  @Override
  public void onFound(Finding finding) throws IOException {
    onShrunk(finding);
    print(HuntMsg.FOUND, finding);
  }

  @Override
  public void onShrunk(Finding finding) throws IOException {
    unfinished.put(finding.plan().seed(), finding);
    findings.write(finding);
  }

  @Override
  public void onFinished(Finding finding) throws IOException {
    unfinished.remove(finding.plan().seed());
    findings.write(finding);
    printFinding(finding);
  }

  private void printFinding(Finding finding) {
    print(HuntMsg.FINISHED, finding);
    findings.describe(finding).forEach(detail -> print("       " + detail));
  }

  @Override
  public void onFoundAgain(Finding finding) throws IOException {
    if (repeatsKept++ < MAX_REPEATS_KEPT) {
      repeats.write(finding);
    }
    print(HuntMsg.FOUND_AGAIN, finding);
  }

  /** Prints the findings whose shrinking was cut short, as far as it came. */
  void printInterrupted() {
    print(messages.get(HuntMsg.INTERRUPTED));
    unfinished.values().forEach(this::printFinding);
  }

  void printSummary(HuntProgress progress, long firstSeed) {
    elapsedMs = progress.elapsedMs();
    print("");
    print(
        messages.get(
            HuntMsg.SUMMARY,
            messages.get(HuntMsg.RUNS, progress.runs()),
            time(),
            progress.undecided()));
    print(
        switch (progress.verdict()) {
          case BROKEN ->
              messages.get(
                  HuntMsg.FINDINGS, progress.findings(), progress.repeats(), folder.toString());
          case HOLDS -> messages.get(HuntMsg.NOTHING_FOUND, String.valueOf(firstSeed));
          case NOT_KNOWN -> messages.get(HuntMsg.TOO_FEW_VERDICTS);
        });
  }

  private void print(MessageKey key, Finding finding) {
    print(
        messages.get(
            key, time(), seed(finding), FindingFormatter.describeSymptom(finding.symptom())));
  }

  private void print(String text) {
    line.update("", true);
    out.println(text);
    out.flush();
  }

  private static String seed(Finding finding) {
    return String.valueOf(finding.plan().seed());
  }

  private String time() {
    long seconds = elapsedMs / 1_000;
    return String.format(Locale.ROOT, "%02d:%02d", seconds / 60, seconds % 60);
  }
}
