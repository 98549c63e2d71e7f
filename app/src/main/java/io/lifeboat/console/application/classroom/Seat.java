package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.text.PlainLine;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A trainee's place, which outlasts connections and the instructor's console. Thread-safe. The
 * window reads it without the lock, which is held while files are written.
 */
final class Seat {
  private final ClassFolder folder;
  private final int number;
  private final String ticket;
  private final String name;
  private final SeatRecordings recordings;
  private final SeatResults results = new SeatResults();

  private volatile boolean uploaded = true;
  private List<Object> savedOutline = List.of();

  /**
   * @param restarted by round; null in the files of earlier versions
   */
  record Saved(
      String ticket,
      String name,
      List<TraineeProgress> results,
      List<SeatRecordings.Run> recordings,
      boolean uploaded,
      @Nullable Map<Integer, Boolean> restarted) {}

  Seat(ClassFolder folder, int number, String ticket, String name, ClassLimits limits) {
    this.folder = folder;
    this.number = number;
    this.ticket = ticket;
    this.name = name;
    recordings = new SeatRecordings(folder.path(), number, name, limits);
  }

  /** Empty if the seat was never taken. */
  static Optional<Seat> read(ClassFolder folder, int number, ClassPlan plan, ClassLimits limits)
      throws IOException {
    Saved saved = folder.read(fileName(number), Saved.class).orElse(null);
    if (saved == null) {
      return Optional.empty();
    }
    Seat seat = new Seat(folder, number, saved.ticket(), PlainLine.of(saved.name()), limits);
    checkPlausible(saved.results(), plan);
    seat.results.restore(saved.results(), Objects.requireNonNullElse(saved.restarted(), Map.of()));
    for (SeatRecordings.Run run : saved.recordings()) {
      seat.recordings.restore(run, plan.round(run.round()).drill().id());
    }
    seat.uploaded = saved.uploaded();
    return Optional.of(seat);
  }

  private static String fileName(int number) {
    return "seat-" + number + ".json";
  }

  int number() {
    return number;
  }

  String name() {
    return name;
  }

  boolean hasTicket(String shown) {
    return ticket.equals(shown);
  }

  /** Takes a report, and returns how much is stored of its recording. */
  synchronized long take(ClassMessage.Report report, ClassPlan plan) throws ProtocolException {
    ClassMessage.Chunk chunk = report.chunk();
    // A row must not count as done between its result and its last chunk.
    uploaded &= report.uploaded();
    checkPlausible(report.progress(), plan);
    report.progress().forEach(results::take);
    long stored =
        chunk == null ? 0 : recordings.store(chunk, plan.round(chunk.round()).drill().id());
    uploaded = report.uploaded();
    return stored;
  }

  private static void checkPlausible(List<TraineeProgress> reported, ClassPlan plan)
      throws ProtocolException {
    for (TraineeProgress progress : reported) {
      if (!progress.isPlausible(plan.round(progress.round()).drill())) {
        throw new ProtocolException("impossible progress");
      }
    }
  }

  /** Writes the seat's file, unless only a clock has moved or a running recording has grown. */
  synchronized void save() throws IOException {
    List<TraineeProgress> all = results.all();
    Map<Integer, Boolean> restarts = results.restarts();
    boolean complete = uploaded && (all.isEmpty() || all.getLast().stage().isOver());
    List<Object> outline =
        List.of(
            all.stream().map(TraineeProgress::outline).toList(),
            recordings.runs(),
            complete,
            restarts);
    if (!outline.equals(savedOutline)) {
      folder.write(
          fileName(number), new Saved(ticket, name, all, recordings.runs(), complete, restarts));
      savedOutline = outline;
    }
  }

  boolean hasFinished(ClassPlan.Round round) {
    TraineeProgress result = results.in(round);
    return result != null && result.stage().isFinished();
  }

  ClassRow row(ClassPlan plan, boolean connected) {
    ClassPlan.Round round = plan.roundOf(number).orElse(null);
    ClassRow.Upload sent = uploaded ? ClassRow.Upload.COMPLETE : ClassRow.Upload.PENDING;
    return new ClassRow(
        number,
        name,
        connected,
        round,
        round == null ? null : results.in(round),
        round == null ? 0 : recordings.attempts(round.number()),
        results.byDrill(plan),
        results.cases(plan, recordings::attempts),
        recordings.latest(),
        recordings.isCutOff() ? ClassRow.Upload.CUT_OFF : sent);
  }
}
