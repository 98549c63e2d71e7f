package io.lifeboat.console.application.classroom;

import io.lifeboat.cluster.text.PlainLine;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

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
  private final Map<Integer, TraineeProgress> results = new ConcurrentSkipListMap<>();

  private volatile boolean uploaded = true;
  private List<Object> savedOutline = List.of();

  record Saved(
      String ticket,
      String name,
      List<TraineeProgress> results,
      List<SeatRecordings.Run> recordings,
      boolean uploaded) {}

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
    seat.takeResults(saved.results(), plan);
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
    takeResults(report.progress(), plan);
    long stored =
        chunk == null ? 0 : recordings.store(chunk, plan.round(chunk.round()).drill().id());
    uploaded = report.uploaded();
    return stored;
  }

  private void takeResults(List<TraineeProgress> reported, ClassPlan plan)
      throws ProtocolException {
    for (TraineeProgress progress : reported) {
      if (!progress.isPlausible(plan.round(progress.round()).drill())) {
        throw new ProtocolException("impossible progress");
      }
      results.put(progress.round(), progress);
    }
  }

  /** Writes the seat's file, unless only a clock has moved or a running recording has grown. */
  synchronized void save() throws IOException {
    List<TraineeProgress> all = List.copyOf(results.values());
    boolean complete = uploaded && (all.isEmpty() || all.getLast().stage().isOver());
    List<Object> outline =
        List.of(all.stream().map(TraineeProgress::outline).toList(), recordings.runs(), complete);
    if (!outline.equals(savedOutline)) {
      folder.write(fileName(number), new Saved(ticket, name, all, recordings.runs(), complete));
      savedOutline = outline;
    }
  }

  boolean hasFinished(ClassPlan.Round round) {
    TraineeProgress result = results.get(round.number());
    return result != null && result.stage().isFinished();
  }

  ClassRow row(ClassPlan plan, boolean connected) {
    ClassPlan.Round round = plan.roundOf(number).orElse(null);
    Map<String, List<TraineeProgress>> byDrill = new HashMap<>();
    for (ClassPlan.Round each : plan.rounds()) {
      TraineeProgress result = results.get(each.number());
      if (result != null) {
        byDrill.computeIfAbsent(each.drill().id(), _ -> new ArrayList<>()).add(result);
      }
    }
    ClassRow.Upload sent = uploaded ? ClassRow.Upload.COMPLETE : ClassRow.Upload.PENDING;
    return new ClassRow(
        number,
        name,
        connected,
        round,
        round == null ? null : results.get(round.number()),
        round == null ? 0 : recordings.attempts(round.number()),
        byDrill,
        recordings.latest(),
        recordings.isCutOff() ? ClassRow.Upload.CUT_OFF : sent);
  }
}
