package io.lifeboat.console.application.check;

import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that a check has found in a file.
 *
 * @param isError false for a warning about something that runs, but cannot be meant
 * @param words a {@link Text}, or a string that has no translation
 */
public record Diagnostic(Mistakes.Position position, boolean isError, Object words) {
  static final Comparator<Diagnostic> BY_POSITION =
      Comparator.comparingInt(Diagnostic::line).thenComparingInt(Diagnostic::column);

  public static Diagnostic of(BadScenarioException mistake) {
    return new Diagnostic(
        new Mistakes.Position(mistake.line(), mistake.column()),
        true,
        Phrases.toText(mistake.phrase()));
  }

  /** The mistake that a parser has thrown, and the others of the same file. */
  public static List<Diagnostic> allOf(BadScenarioException first) {
    return Stream.concat(Stream.of(first), Stream.of(first.getSuppressed()))
        .flatMap(each -> each instanceof BadScenarioException bad ? Stream.of(of(bad)) : null)
        .sorted(BY_POSITION)
        .toList();
  }

  public int line() {
    return position.line();
  }

  public int column() {
    return position.column();
  }

  public Diagnostic asWarning() {
    return new Diagnostic(position, false, words);
  }

  /** One line in the form that editors and terminals link to the place. */
  public String format(String file, Messages messages) {
    String text = messages.get(isError ? DeploymentMsg.PLAIN : CheckMsg.WARNING, words);
    return PlainLine.of(file + ":" + position.line() + ":" + position.column() + ": " + text);
  }
}
