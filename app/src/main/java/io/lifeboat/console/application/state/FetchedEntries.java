package io.lifeboat.console.application.state;

import io.lifeboat.cluster.collect.BinarySearch;
import io.lifeboat.cluster.model.LogEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Entries of one node's log that were read on request: the last {@value #PAGES} answers. Immutable.
 */
public final class FetchedEntries {
  public static final FetchedEntries NONE = new FetchedEntries(List.of());

  static final int PAGES = 16;

  /** The latest answer first, each sorted by index. */
  private final List<List<LogEntry>> pages;

  private FetchedEntries(List<List<LogEntry>> pages) {
    this.pages = pages;
  }

  public FetchedEntries plus(List<LogEntry> page) {
    if (page.isEmpty()) {
      return this;
    }
    long first = page.getFirst().index();
    long last = page.getLast().index();
    List<List<LogEntry>> next = new ArrayList<>();
    next.add(page);
    for (List<LogEntry> older : pages) {
      boolean covered = older.getFirst().index() >= first && older.getLast().index() <= last;
      if (!covered && next.size() < PAGES) {
        next.add(older);
      }
    }
    return new FetchedEntries(List.copyOf(next));
  }

  /** The entry in its latest version, or null. */
  @Nullable LogEntry get(long index) {
    for (List<LogEntry> page : pages) {
      int at = BinarySearch.first(0, page.size(), i -> page.get(i).index() >= index);
      if (at < page.size() && page.get(at).index() == index) {
        return page.get(at);
      }
    }
    return null;
  }
}
