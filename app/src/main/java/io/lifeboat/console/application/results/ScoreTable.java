package io.lifeboat.console.application.results;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.results.ScoredFile.Scored;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Collator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/**
 * The results of the drills in many recordings.
 *
 * @param attempts sorted by name and then by date; those without a name come last
 * @param problems sorted by file
 * @param withoutDrill the number of recordings without a drill
 * @param otherFiles the files in the folders that are not recordings
 */
public record ScoreTable(
    List<Attempt> attempts, List<FileProblem> problems, int withoutDrill, List<String> otherFiles) {
  private static final int MAX_THREADS = 4;
  private static final int OTHER_FILES_NAMED = 5;

  public ScoreTable {
    attempts = List.copyOf(attempts);
    problems = List.copyOf(problems);
    otherFiles = List.copyOf(otherFiles);
  }

  /**
   * Scores these recordings and those in these folders. A file that is missing, unreadable or a
   * duplicate becomes a {@link FileProblem}. Blocks until all are read.
   *
   * @throws IOException if the thread is interrupted, or a folder disappears during the search
   */
  public static ScoreTable read(List<Path> filesOrFolders) throws IOException {
    RecordingSearch search = RecordingSearch.in(filesOrFolders);
    List<FileProblem> problems = new ArrayList<>(search.problems());
    List<Scored> scored = new ArrayList<>();
    int withoutDrill = 0;
    for (ScoredFile file : readAll(search)) {
      switch (file) {
        case Scored drill -> scored.add(drill);
        case ScoredFile.Refused(FileProblem problem) -> problems.add(problem);
        case ScoredFile.WithoutDrill _ -> withoutDrill++;
      }
    }
    // Of equal copies, the original agrees with its events, and usually has the shortest name.
    scored.sort(
        Scored.LONGEST_FIRST
            .thenComparing(each -> each.attempt().result().score().discrepancy().isPresent())
            .thenComparingInt(each -> each.attempt().file().length()));
    List<Scored> kept = new ArrayList<>();
    for (Scored next : scored) {
      Scored original = kept.stream().filter(next::isCopyOf).findFirst().orElse(null);
      if (original == null) {
        kept.add(next);
        next.problem().ifPresent(problems::add);
      } else {
        problems.add(duplicate(next, original));
      }
    }
    problems.sort(Comparator.comparing(FileProblem::file));
    List<Attempt> attempts = kept.stream().map(Scored::attempt).sorted(byNameAndDate()).toList();
    return new ScoreTable(attempts, problems, withoutDrill, search.otherFiles());
  }

  private static List<ScoredFile> readAll(RecordingSearch search) throws IOException {
    List<Callable<ScoredFile>> tasks = new ArrayList<>();
    search
        .recordings()
        .forEach(file -> tasks.add(() -> ScoredFile.read(file, search.nameOf(file))));
    int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
    try (ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().daemon().name("score-reader").factory())) {
      return pool.invokeAll(tasks).stream().map(Future::resultNow).toList();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while scoring recordings", e);
    }
  }

  private static FileProblem duplicate(Scored copy, Scored original) {
    String file = copy.attempt().file();
    String kept = original.attempt().file();
    Text text;
    if (file.equals(kept)) {
      text = Text.of(ResultMsg.FILE_REPEATED, file);
    } else {
      boolean isEqual = Scored.LONGEST_FIRST.compare(copy, original) == 0;
      text = Text.of(isEqual ? ResultMsg.FILE_DUPLICATE : ResultMsg.FILE_SHORTER, file, kept);
    }
    return new FileProblem(file, FileProblem.Kind.DUPLICATE, text);
  }

  private static Comparator<Attempt> byNameAndDate() {
    // Sorts Latin names alphabetically and Chinese names by pinyin.
    Collator names = Collator.getInstance(Locale.CHINA);
    names.setStrength(Collator.SECONDARY);
    return Comparator.comparing((Attempt each) -> each.names().isEmpty())
        .thenComparing(Attempt::names, names)
        .thenComparing(each -> Objects.requireNonNullElse(each.result().startedAt(), Instant.MAX))
        .thenComparing(Attempt::file);
  }

  /** Whether there is a score, all scores are final, and only duplicates were skipped. */
  public boolean isComplete() {
    return !attempts.isEmpty()
        && problems.stream().allMatch(each -> each.kind() == FileProblem.Kind.DUPLICATE);
  }

  /** The remarks on files, one line each. */
  public List<String> notes(Messages messages) {
    List<Text> notes = new ArrayList<>(problems.stream().map(FileProblem::text).toList());
    for (Attempt each : attempts) {
      each.result()
          .score()
          .discrepancy()
          .ifPresent(why -> notes.add(Text.of(ResultMsg.FILE_DISCREPANCY, each.file(), why)));
    }
    if (withoutDrill > 0) {
      notes.add(Text.of(ResultMsg.WITHOUT_DRILL, withoutDrill));
    }
    if (!otherFiles.isEmpty()) {
      String names = otherFiles.stream().limit(OTHER_FILES_NAMED).collect(Collectors.joining(", "));
      String more = otherFiles.size() > OTHER_FILES_NAMED ? ", …" : "";
      notes.add(Text.of(ResultMsg.OTHER_FILES, otherFiles.size(), names + more));
    }
    if (attempts.isEmpty()) {
      notes.add(Text.of(ResultMsg.NONE));
    }
    return notes.stream().map(note -> PlainLine.of(messages.format(note))).toList();
  }
}
