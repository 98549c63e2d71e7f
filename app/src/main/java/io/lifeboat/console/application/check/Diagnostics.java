package io.lifeboat.console.application.check;

import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects what is found about the parts of a file that were read without a mistake. */
final class Diagnostics {
  private final Mistakes mistakes;
  private final List<Diagnostic> found = new ArrayList<>();

  Diagnostics(Mistakes mistakes) {
    this.mistakes = mistakes;
  }

  /**
   * @param part a step, a check, a task, a malfunction or a part of a demonstration
   */
  void error(Object part, Text text) {
    mistakes.positionOf(part).ifPresent(at -> add(new Diagnostic(at, true, text)));
  }

  void warning(Object part, Text text) {
    mistakes.positionOf(part).ifPresent(at -> add(new Diagnostic(at, false, text)));
  }

  /** Whether the part was read without a mistake. */
  boolean isValid(Object part) {
    return mistakes.positionOf(part).isPresent();
  }

  /** Only the first diagnostic at a place counts, because an incident's steps are checked twice. */
  void add(Diagnostic diagnostic) {
    if (found.stream().noneMatch(other -> other.position().equals(diagnostic.position()))) {
      found.add(diagnostic);
    }
  }

  /** The parser's mistakes and these diagnostics, in the order of the file. */
  List<Diagnostic> all() {
    Stream<Diagnostic> parsed =
        mistakes.all().stream()
            .map(each -> new Diagnostic(each.position(), true, Phrases.toText(each.problem())));
    return Stream.concat(parsed, found.stream()).sorted(Diagnostic.BY_POSITION).toList();
  }
}
