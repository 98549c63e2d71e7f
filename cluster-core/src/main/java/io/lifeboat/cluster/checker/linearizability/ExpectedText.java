package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Looks ahead in a history with appends: until a plain write comes, the text only grows, so it must
 * be a prefix of what the next reads returned. Without this, every order of concurrent appends
 * would be followed until the next read.
 */
final class ExpectedText {
  private static final int READS_AHEAD = 4;

  /**
   * A read that is still to be explained.
   *
   * @param slot its slot; -1 if it has not been called yet
   */
  record PendingRead(ClientOperation read, int slot, String text) {}

  private final List<ClientOperation> history;
  private final int[] endings;
  private final boolean hasAppends;
  private final boolean onlyGrows;
  private final boolean allKnown;
  private final NavigableSet<String> read = new TreeSet<>();
  private String neverRead = "?";
  private int nextWrite;

  /**
   * @param endings the positions of the answered operations, by the time of the answer
   * @param onlyGrows false when an earlier write may still replace the text at any moment
   * @param whole whether no operations follow this history
   */
  ExpectedText(List<ClientOperation> history, int[] endings, boolean onlyGrows, boolean whole) {
    this.history = history;
    this.endings = endings;
    this.onlyGrows = onlyGrows;
    hasAppends = history.stream().anyMatch(one -> one.action() == ClientAction.APPEND);
    allKnown =
        whole
            && hasAppends
            && history.stream().noneMatch(one -> one.action() == ClientAction.COMPARE_AND_SET);
    if (allKnown) {
      history.stream().map(ClientOperation::result).filter(Objects::nonNull).forEach(read::add);
      while (hasReadContaining(neverRead, "")) {
        neverRead += neverRead;
      }
    }
  }

  /** Whether there are appends, and only the reads of this history can see their texts. */
  boolean areAllTextsKnown() {
    return allKnown;
  }

  /**
   * Whether a read returned a text that has this prefix and contains this part somewhere after it.
   */
  boolean hasReadContaining(String start, String part) {
    for (String text : read.tailSet(start)) {
      if (!text.startsWith(start)) {
        return false;
      }
      if (text.indexOf(part, start.length()) >= 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Maps all texts that are not a prefix of any read to one representative, because they cannot be
   * distinguished.
   */
  @Nullable String canonical(@Nullable String text) {
    return !allKnown || text == null || hasReadContaining(text, "") ? text : neverRead;
  }

  /**
   * The reads that must still see the text that the key holds when this answer comes. Answers must
   * be asked for in their order.
   *
   * @param slots the slot of each operation of the history
   */
  List<PendingRead> pendingReadsAt(int ending, int[] slots) {
    if (!hasAppends || !onlyGrows) {
      return List.of();
    }
    long until = nextWriteCallTime(KeyHistory.endMicros(history.get(endings[ending])));
    List<PendingRead> ahead = new ArrayList<>(READS_AHEAD);
    for (int at = ending; at < endings.length && ahead.size() < READS_AHEAD; at++) {
      ClientOperation next = history.get(endings[at]);
      if (KeyHistory.endMicros(next) >= until) {
        break;
      }
      if (next.action() == ClientAction.READ) {
        ahead.add(new PendingRead(next, slots[endings[at]], Objects.toString(next.result(), "")));
      }
    }
    return List.copyOf(ahead);
  }

  private long nextWriteCallTime(long now) {
    for (; nextWrite < history.size(); nextWrite++) {
      ClientOperation one = history.get(nextWrite);
      if (KeyHistory.endMicros(one) >= now && isOverwrite(one)) {
        return one.calledMicros();
      }
    }
    return Long.MAX_VALUE;
  }

  private static boolean isOverwrite(ClientOperation operation) {
    return ObservedWrites.isWrite(operation) && operation.action() != ClientAction.APPEND;
  }

  static boolean isPrefixOf(@Nullable String value, PendingRead read) {
    return value == null || read.text().startsWith(value);
  }
}
