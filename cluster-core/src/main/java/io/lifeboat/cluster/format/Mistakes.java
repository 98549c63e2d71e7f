package io.lifeboat.cluster.format;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Collects the mistakes of one file while it is read, and the positions of the parts that were
 * read, for the checks that follow.
 */
public final class Mistakes {
  /** Later ones are dropped. */
  public static final int MAX = 100;

  private final String file;
  private final List<Mistake> mistakes = new ArrayList<>();
  private final IdentityHashMap<Object, Position> positions = new IdentityHashMap<>();
  private int reports;

  /** Line and column, both counted from 1. */
  public record Position(int line, int column) {}

  public record Mistake(Position position, Phrase problem) {
    /** A value that is read twice is reported once, but an object may lack several fields. */
    private boolean repeats(Mistake other) {
      return position.equals(other.position)
          && (problem.equals(other.problem) || !(isMissingField() || other.isMissingField()));
    }

    private boolean isMissingField() {
      return problem.is(FileError.EXPECTED)
          && problem.arguments().getFirst() instanceof Phrase error
          && error.is(FileError.MISSING_FIELD);
    }
  }

  /**
   * @param file the name in error messages
   */
  public Mistakes(String file) {
    this.file = file;
  }

  public String file() {
    return file;
  }

  public void add(Position position, Phrase problem) {
    reports++;
    Mistake mistake = new Mistake(position, problem);
    if (mistakes.size() < MAX && mistakes.stream().noneMatch(mistake::repeats)) {
      mistakes.add(mistake);
    }
  }

  /** In the order in which they were found. */
  public List<Mistake> all() {
    return List.copyOf(mistakes);
  }

  /** A number that grows with every report, so that a parser can tell whether a part had any. */
  public int reports() {
    return reports;
  }

  /** Notes where this very object, such as a step, is written. */
  public void locate(Object part, Position position) {
    positions.put(part, position);
  }

  /** Empty for a part with a mistake, because some of its values are stand-ins. */
  public Optional<Position> positionOf(Object part) {
    return Optional.ofNullable(positions.get(part));
  }
}
