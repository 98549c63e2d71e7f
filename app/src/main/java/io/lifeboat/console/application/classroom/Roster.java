package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.trainee.TraineeName;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The seats of a class and the instructor's orders for them. Thread-safe. A change is saved before
 * a trainee hears of it, and the methods that only read never wait for the disk.
 */
public final class Roster {
  /** The longest message to trainees. */
  public static final int MAX_NOTICE_CHARS = 300;

  private static final Logger log = LoggerFactory.getLogger(Roster.class);

  private final ClassFolder folder;
  private final ClassLimits limits;
  private final List<Seat> seats = new CopyOnWriteArrayList<>();
  private final Map<Seat, Visit> visits = new ConcurrentHashMap<>();
  private final Map<Seat, ClassMessage.Notice> notices = new ConcurrentHashMap<>();

  /** Starts with the time, so that a resumed class repeats no number that a trainee dismissed. */
  private final AtomicLong noticeNumber = new AtomicLong(System.currentTimeMillis());

  private volatile ClassPlan plan;
  private volatile boolean isOnHold;
  private volatile @Nullable IOException saveFailure;

  /** One connection to a seat. A newer one replaces it. */
  final class Visit implements AutoCloseable {
    private final Seat seat;

    private Visit(Seat seat) {
      this.seat = seat;
    }

    ClassMessage.Welcome welcome() {
      save(seat);
      return new ClassMessage.Welcome(seat.name());
    }

    /** Takes a report, and returns the answer. */
    ClassMessage answer(ClassMessage.Report report) throws ProtocolException {
      if (!equals(visits.get(seat))) {
        return new ClassMessage.Refused(ClassStatus.REPLACED);
      }
      ClassPlan now = plan;
      long stored = seat.take(report, now);
      save(seat);
      return new ClassMessage.Orders(
          now.roundOf(seat.number())
              .filter(round -> round.number() != report.round())
              .filter(round -> !now.hasEnded(round) && !seat.hasFinished(round))
              .map(ClassMessage.Assignment::of)
              .orElse(null),
          now.ended(),
          isOnHold,
          notices.getOrDefault(seat, ClassMessage.Notice.NONE),
          stored);
    }

    @Override
    public void close() {
      visits.remove(seat, this);
    }
  }

  /** Reads what the folder has. A new class has nothing yet. */
  Roster(ClassFolder folder, ClassLimits limits) throws IOException {
    this.folder = folder;
    this.limits = limits;
    plan = ClassPlan.read(folder);
    for (int number = 1; number <= limits.trainees(); number++) {
      Seat.read(folder, number, plan, limits).ifPresent(seats::add);
    }
  }

  public ClassFolder folder() {
    return folder;
  }

  /** Seats a trainee who has shown the secret; null when the class is full. */
  synchronized @Nullable Visit admit(String ticket, String name) {
    Seat seat = seats.stream().filter(each -> each.hasTicket(ticket)).findFirst().orElse(null);
    if (seat == null) {
      int number = seats.isEmpty() ? 1 : seats.getLast().number() + 1;
      if (number > limits.trainees()) {
        return null;
      }
      seat = new Seat(folder, number, ticket, uniqueName(TraineeName.clean(name), number), limits);
      seats.add(seat);
    }
    Visit visit = new Visit(seat);
    visits.put(seat, visit);
    return visit;
  }

  private String uniqueName(String wanted, int seat) {
    String base = wanted.isEmpty() ? "#" + seat : wanted;
    String name = base;
    for (int i = 2; isTaken(name); i++) {
      name = base + " (" + i + ")";
    }
    return name;
  }

  private boolean isTaken(String name) {
    return seats.stream()
        .anyMatch(seat -> TraineeName.key(seat.name()).equals(TraineeName.key(name)));
  }

  /** A full disk does not stop the lesson. The page reports it. */
  private void save(Seat seat) {
    try {
      seat.save();
    } catch (IOException e) {
      log.debug("Seat {} is not saved", seat.number(), e);
      saveFailure = e;
    }
  }

  /** Why a change could not be saved, if one could not. */
  public Optional<IOException> saveFailure() {
    return Optional.ofNullable(saveFailure);
  }

  /** Starts a drill for all, including those who join later. */
  public void start(Drill drill, long seed) throws IOException {
    start(drill, seed, Set.of());
  }

  /** Starts a drill for these seats, or for all if there are none. */
  public synchronized void start(Drill drill, long seed, Set<Integer> only) throws IOException {
    publish(plan.with(drill, seed, only));
  }

  /** Ends the drills that are running. Each trainee keeps the points so far. */
  public synchronized void endDrills() throws IOException {
    publish(plan.withAllEnded());
  }

  private void publish(ClassPlan next) throws IOException {
    next.write(folder);
    plan = next;
  }

  public ClassPlan plan() {
    return plan;
  }

  public void hold(boolean on) {
    isOnHold = on;
  }

  public boolean isHeld() {
    return isOnHold;
  }

  /**
   * Shows a message to trainees, in place of the previous one.
   *
   * @param to tests the number of a seat
   */
  public void send(String text, IntPredicate to) {
    ClassMessage.Notice notice = new ClassMessage.Notice(noticeNumber.incrementAndGet(), text);
    seats.stream()
        .filter(seat -> to.test(seat.number()))
        .forEach(seat -> notices.put(seat, notice));
  }

  /** A row for each trainee, in the order of arrival. */
  public List<ClassRow> rows() {
    ClassPlan now = plan;
    return seats.stream().map(seat -> seat.row(now, visits.containsKey(seat))).toList();
  }

  /** The names of the trainees who are in a drill, or have not sent all of a recording. */
  public List<String> outstanding() {
    return rows().stream()
        .filter(row -> row.isPlaying() || row.upload() == ClassRow.Upload.PENDING)
        .map(ClassRow::name)
        .toList();
  }
}
