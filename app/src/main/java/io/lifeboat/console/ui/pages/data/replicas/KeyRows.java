package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the table: each replica's own value for the same keys.
 *
 * @param footer what is left out, or null
 * @param isFoldable whether the load's keys can be folded away or brought back
 */
record KeyRows(List<Row> rows, @Nullable Text footer, boolean isFoldable) {
  static final int MAX_ROWS = 8;

  /** The load pads its numbers with dots. */
  private static final Pattern PADDING = Pattern.compile("(?<=\\d)\\.{8,}…?$");

  enum Tone {
    PLAIN,
    FAINT,
    WRONG
  }

  record Cell(Text text, Tone tone) {}

  record Row(String key, List<Cell> cells) {
    boolean differs() {
      return cells.stream().anyMatch(cell -> cell.tone == Tone.WRONG);
    }

    private boolean isQuietLoad() {
      return isOfLoad(key) && !differs();
    }
  }

  /**
   * Chooses the rows. The load's keys are folded away unless they differ, are searched for, or are
   * all there is.
   */
  static KeyRows of(
      ConsoleState state, List<ColumnHead> columns, String search, boolean showsLoad) {
    Fact.ValuesSampled sample = state.detection().replicas().values();
    if (sample == null || sample.current().size() + sample.behind().size() == 0) {
      return new KeyRows(List.of(), Text.of(ReplicasMsg.NO_VALUES), false);
    }
    // A trainee sees a wrong value only when the cluster has noticed one.
    boolean hidesDifferences =
        state.ledger().hidden() && columns.stream().noneMatch(KeyRows::isInDoubt);
    List<Row> all =
        sample.keys().stream()
            .filter(key -> key.key().startsWith(search) || key.key().contains("/" + search))
            .map(key -> row(state, sample, columns, key))
            .filter(row -> !hidesDifferences || !row.differs())
            .sorted(
                Comparator.comparing((Row row) -> !row.differs())
                    .thenComparing(row -> !row.key.equals(search))
                    .thenComparing(row -> isOfLoad(row.key)))
            .toList();
    boolean isFoldable =
        search.isEmpty()
            && all.stream().anyMatch(row -> !isOfLoad(row.key))
            && all.stream().anyMatch(Row::isQuietLoad);
    List<Row> rows =
        all.stream()
            .filter(row -> showsLoad || !isFoldable || !row.isQuietLoad())
            .limit(MAX_ROWS)
            .toList();
    return new KeyRows(rows, footer(sample, search, rows.size()), isFoldable);
  }

  private static @Nullable Text footer(Fact.ValuesSampled sample, String search, int shown) {
    if (search.isEmpty()) {
      if (sample.keyCount() > shown) {
        return Text.of(ReplicasMsg.MORE_KEYS, sample.keyCount() - shown);
      }
      return shown == 0 ? Text.of(ReplicasMsg.NO_KEYS) : null;
    }
    if (!search.equals(sample.search())) {
      return Text.of(ReplicasMsg.PRESS_ENTER);
    }
    if (shown == 0) {
      return Text.of(ReplicasMsg.NONE_FOUND, search);
    }
    return shown == MAX_ROWS ? Text.of(ReplicasMsg.FIRST_FOUND) : null;
  }

  private static boolean isInDoubt(ColumnHead column) {
    return switch (column.checksum().standing()) {
      case DIFFERS, DISPUTED, CHANGED -> true;
      default -> false;
    };
  }

  private static Row row(
      ConsoleState state, Fact.ValuesSampled sample, List<ColumnHead> columns, KeySample key) {
    boolean isDecided =
        columns.stream()
            .anyMatch(each -> isInDoubt(each) && sample.current().contains(each.node()));
    List<Cell> cells = new ArrayList<>();
    for (ColumnHead column : columns) {
      NodeId node = column.node();
      boolean isWrong =
          (isInDoubt(column) || !isDecided) && isContradicted(sample, columns, key, column);
      cells.add(cell(sample, key, node, isWrong || isNamedByComparison(state, column, key)));
    }
    return new Row(key.key(), cells);
  }

  /** Whether a replica that is at least as credible holds something else for the same write. */
  private static boolean isContradicted(
      Fact.ValuesSampled sample, List<ColumnHead> columns, KeySample key, ColumnHead column) {
    Optional<KeySample.Held> own = key.heldBy(column.node());
    return columns.stream()
        .filter(other ->
            !isInDoubt(other) || other.checksum().standing() == ReplicaChecksum.Standing.DISPUTED)
        .map(ColumnHead::node)
        .anyMatch(other -> {
          Optional<KeySample.Held> theirs = key.heldBy(other);
          boolean isComparable =
              sample.current().containsAll(List.of(column.node(), other))
                  || own.map(KeySample.Held::version).equals(theirs.map(KeySample.Held::version));
          return isComparable
              && !own.equals(theirs)
              && (isInDoubt(column) || holders(own) <= holders(theirs));
        });
  }

  private static int holders(Optional<KeySample.Held> held) {
    return held.map(each -> each.nodes().size()).orElse(0);
  }

  /** Long values may differ only after the part that is shown. */
  private static boolean isNamedByComparison(ConsoleState state, ColumnHead column, KeySample key) {
    return column.checksum().standing() == ReplicaChecksum.Standing.DIFFERS
        && state.detection().keys().stream()
            .filter(each -> each.node().equals(column.node()))
            .flatMap(each -> each.differences().stream())
            .anyMatch(each -> each.key().equals(key.key()));
  }

  private static Cell cell(Fact.ValuesSampled sample, KeySample key, NodeId node, boolean isWrong) {
    boolean isCurrent = sample.current().contains(node);
    if (!isCurrent && !sample.behind().contains(node)) {
      return new Cell(Text.of(ReplicasMsg.VALUE_NOT_KNOWN), Tone.FAINT);
    }
    Text text =
        key.heldBy(node)
            .map(held ->
                format(
                    isOfLoad(key.key())
                        ? PADDING.matcher(held.value()).replaceAll("")
                        : held.value()))
            .orElseGet(() -> Text.of(isCurrent ? ReplicasMsg.NO_VALUE : ReplicasMsg.NO_VALUE_YET));
    boolean isOlder =
        key.heldBy(node)
            .filter(own -> key.values().stream().anyMatch(other -> other.version() > own.version()))
            .isPresent();
    return isWrong
        ? new Cell(text, Tone.WRONG)
        : new Cell(
            isOlder && !isCurrent ? Text.of(ReplicasMsg.VALUE_OLDER, text) : text,
            isCurrent ? Tone.PLAIN : Tone.FAINT);
  }

  static boolean isOfLoad(String key) {
    return Fact.KeysDeleted.isLoadKey(key);
  }

  /** A value on one line. */
  static Text format(String value) {
    return value.isEmpty()
        ? Text.of(ReplicasMsg.EMPTY_VALUE)
        : Text.of(ReplicasMsg.PLAIN, verbatim(value));
  }

  /** Keeps a user's text on one line. */
  static String verbatim(String text) {
    return text.replaceAll("\\p{Cntrl}", "·");
  }
}
