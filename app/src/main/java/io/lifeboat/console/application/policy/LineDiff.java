package io.lifeboat.console.application.policy;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.List;

/** Compares two texts line by line. */
public final class LineDiff {
  /** The search takes quadratic time, so a longer changed part counts as replaced as a whole. */
  private static final int MAX_SEARCHED_LINES = 4_000;

  private final List<Line> lines = new ArrayList<>();
  private int oldNumber;
  private int newNumber;

  private LineDiff() {}

  /** Whether a line was kept, removed or added. */
  public enum Change {
    SAME,
    REMOVED,
    ADDED
  }

  /**
   * A line of the comparison.
   *
   * @param before its number in the first text, from 1; 0 for an added line
   * @param after its number in the second text, from 1; 0 for a removed line
   */
  public record Line(Change change, int before, int after, String text) {}

  /** All lines of both texts, with removed lines before added ones in the same place. */
  public static List<Line> of(String before, String after) {
    List<String> a = before.lines().toList();
    List<String> b = after.lines().toList();
    int head = 0;
    while (head < Math.min(a.size(), b.size()) && a.get(head).equals(b.get(head))) {
      head++;
    }
    int tail = 0;
    while (tail < Math.min(a.size(), b.size()) - head
        && a.get(a.size() - 1 - tail).equals(b.get(b.size() - 1 - tail))) {
      tail++;
    }
    List<String> oldMiddle = a.subList(head, a.size() - tail);
    List<String> newMiddle = b.subList(head, b.size() - tail);
    LineDiff diff = new LineDiff();
    diff.keep(a.subList(0, head));
    if (oldMiddle.size() + newMiddle.size() > MAX_SEARCHED_LINES) {
      diff.replace(oldMiddle, newMiddle);
    } else {
      DiffUtils.diff(oldMiddle, newMiddle, true).getDeltas().forEach(diff::add);
    }
    diff.keep(a.subList(a.size() - tail, a.size()));
    return List.copyOf(diff.lines);
  }

  /** Whether any line differs. */
  public static boolean isChanged(List<Line> lines) {
    return lines.stream().anyMatch(line -> line.change() != Change.SAME);
  }

  private void add(AbstractDelta<String> delta) {
    if (delta.getType() == DeltaType.EQUAL) {
      keep(delta.getSource().getLines());
    } else {
      replace(delta.getSource().getLines(), delta.getTarget().getLines());
    }
  }

  private void keep(List<String> texts) {
    texts.forEach(text -> lines.add(new Line(Change.SAME, ++oldNumber, ++newNumber, text)));
  }

  private void replace(List<String> removed, List<String> added) {
    removed.forEach(text -> lines.add(new Line(Change.REMOVED, ++oldNumber, 0, text)));
    added.forEach(text -> lines.add(new Line(Change.ADDED, 0, ++newNumber, text)));
  }
}
