package io.lifeboat.cluster.account;

import com.google.common.collect.Lists;
import io.lifeboat.cluster.collect.BinarySearch;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.AttemptFigures;
import io.lifeboat.cluster.model.ClassFigures;
import io.lifeboat.cluster.model.DueRequests;
import io.lifeboat.cluster.model.Latencies;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The one account of what clients got, as an immutable fold of facts. A request belongs to the time
 * at which it was due, however late it ended.
 *
 * @param total all requests of the run
 * @param slots the last slots of time that had requests, oldest first
 * @param retries the last periods in which clients sent requests again, oldest first
 */
public record ServiceAccount(
    Requests total, Chronicle<Slot> slots, Chronicle<Retries> retries, Source source) {
  /** 68 minutes, which covers the longest scenario. */
  private static final int MAX_SLOTS = 16_384;

  /** A minute. A slot that comes even later joins the next one, which bounds a report's cost. */
  private static final int MAX_MOVED_SLOTS = 240;

  public static final long SLOT_MICROS = DueRequests.SLOT_MS * 1_000;
  public static final ServiceAccount EMPTY =
      new ServiceAccount(
          Requests.NONE,
          Chronicle.ofCapacity(MAX_SLOTS),
          Chronicle.ofCapacity(MAX_SLOTS),
          Source.TOTALS);

  /** The requests that were due in {@link #SLOT_MICROS} from this time on. */
  public record Slot(long fromMicros, Requests requests) {}

  /** Attempts after a request's first. They add load, but have no outcome of their own. */
  public record Retries(long fromMicros, long toMicros, long count) {}

  /** The kind of figures that came last. */
  public enum Source {
    DUE_TIMES,
    /** Those of each request class, in an older recording. The totals of the same period follow. */
    CLASSES,
    /** Early versions recorded only totals, unless the gateway had limits. */
    TOTALS
  }

  /**
   * False for older recordings. They lack latencies and unsent requests, and a request belongs to
   * the time at which it ended.
   */
  public boolean knowsDueTimes() {
    return source == Source.DUE_TIMES;
  }

  public ServiceAccount next(FactRecord record) {
    return next(record.fact(), record.atMicros());
  }

  public ServiceAccount next(Fact fact, long atMicros) {
    if (fact instanceof Fact.GatewayFigures figures) {
      Source from = figures.requests() == null ? Source.CLASSES : Source.DUE_TIMES;
      return plus(reportsOf(figures, atMicros), from).plusRetries(figures, atMicros);
    }
    if (fact instanceof Fact.ClientOperations totals && !knowsDueTimes()) {
      return plus(
          source == Source.CLASSES ? List.of() : byEndTime(List.of(asOneClass(totals)), atMicros),
          Source.TOTALS);
    }
    return this;
  }

  /** What one period of the gateway adds to an account. */
  public static Stream<Requests> requestsOf(Fact.GatewayFigures figures, long atMicros) {
    return reportsOf(figures, atMicros).stream().map(Requests::of);
  }

  private static List<DueRequests> reportsOf(Fact.GatewayFigures figures, long atMicros) {
    List<DueRequests> reports = figures.requests();
    return reports == null ? byEndTime(figures.classes(), atMicros) : reports;
  }

  private ServiceAccount plus(List<DueRequests> reports, Source from) {
    List<Requests> parts = new ArrayList<>(List.of(total));
    Chronicle<Slot> next = slots;
    for (DueRequests report : reports) {
      Requests requests = Requests.of(report);
      parts.add(requests);
      next = add(next, new Slot(report.slotMs() * 1_000, requests));
    }
    return new ServiceAccount(Requests.sum(parts), next, retries, from);
  }

  private ServiceAccount plusRetries(Fact.GatewayFigures figures, long atMicros) {
    AttemptFigures attempts = figures.attempts();
    if (attempts == null || attempts.retries() == 0) {
      return this;
    }
    long from = atMicros - Math.max(1, figures.periodMs()) * 1_000;
    return new ServiceAccount(
        total, slots, retries.plus(new Retries(from, atMicros, attempts.retries())), source);
  }

  /** On a busy machine, a slot can be first reported after later ones. */
  private static Chronicle<Slot> add(Chronicle<Slot> slots, Slot news) {
    int place = firstFrom(slots, news.fromMicros);
    if (place == slots.size()) {
      return slots.plus(news);
    }
    Slot known = slots.get(place);
    if (known.fromMicros == news.fromMicros || slots.size() - place > MAX_MOVED_SLOTS) {
      return slots.with(place, new Slot(known.fromMicros, known.requests.plus(news.requests)));
    }
    Chronicle<Slot> moved = slots.with(place, news);
    for (int later = place + 1; later < slots.size(); later++) {
      moved = moved.with(later, slots.get(later - 1));
    }
    return moved.plus(slots.getLast());
  }

  private static int firstFrom(List<Slot> slots, long micros) {
    return BinarySearch.first(0, slots.size(), place -> slots.get(place).fromMicros >= micros);
  }

  private static ClassFigures asOneClass(Fact.ClientOperations totals) {
    long answered = totals.acknowledgedReads() + totals.acknowledgedWrites();
    return new ClassFigures(
        RequestKind.WRITE,
        RequestPriority.NORMAL,
        answered,
        0,
        0,
        totals.refused(),
        totals.failed(),
        totals.notKnown(),
        answered + totals.refused() + totals.failed() + totals.notKnown());
  }

  private static List<DueRequests> byEndTime(List<ClassFigures> classes, long atMicros) {
    long slotMs = DueRequests.slotMsOf(atMicros - SLOT_MICROS / 2);
    return classes.stream()
        .filter(each -> each.kind() != RequestKind.ADMIN && each.ended() > 0)
        .map(each ->
            new DueRequests(slotMs, each.priority(), each.counts(), Latencies.NONE, null, null))
        .toList();
  }

  /** The slots whose middle is in this time, so that adjacent times share none. */
  public List<Slot> slotsBetween(long fromMicros, long toMicros) {
    int first = firstFrom(slots, fromMicros - SLOT_MICROS / 2);
    return slots.subList(first, Math.max(first, firstFrom(slots, toMicros - SLOT_MICROS / 2)));
  }

  /** The clients' retries in this time. A period that reaches beyond it counts in proportion. */
  public long retriesBetween(long fromMicros, long toMicros) {
    int first =
        BinarySearch.first(0, retries.size(), place -> retries.get(place).toMicros > fromMicros);
    double sum = 0;
    for (Retries each : retries.subList(first, retries.size())) {
      if (each.fromMicros >= toMicros) {
        break;
      }
      long overlap = Math.min(toMicros, each.toMicros) - Math.max(fromMicros, each.fromMicros);
      sum += (double) each.count * overlap / (each.toMicros - each.fromMicros);
    }
    return Math.round(sum);
  }

  /** The requests that were due in this time. */
  public Requests between(long fromMicros, long toMicros) {
    return Requests.sum(Lists.transform(slotsBetween(fromMicros, toMicros), Slot::requests));
  }
}
