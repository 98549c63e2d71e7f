package io.lifeboat.console.application.training.glossary;

import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.application.text.Language;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Raft primer. It is the page of the manual, which the build copies among the assets, so this
 * reads just the Markdown that the page uses.
 *
 * @param sections the first has the primer's title and its introduction
 */
public record Primer(List<Section> sections) {
  private static final Pattern FIGURE = Pattern.compile("!\\[(.*)]\\((.*)\\)");
  private static final Pattern MARKED =
      Pattern.compile("\\*\\*(.+?)\\*\\*|\\*(.+?)\\*|\\[(.+?)]\\(.+?\\)");

  /** A heading and what stands below it. */
  public record Section(String title, List<Block> blocks) {}

  /** A part of a section. */
  public sealed interface Block {}

  /** Running text, or one item of a list. */
  public record Paragraph(List<Span> spans, boolean isItem) implements Block {}

  /**
   * A picture.
   *
   * @param description what it shows, for screen readers
   */
  public record Figure(String svg, String description, String caption) implements Block {}

  /** Words of a paragraph. */
  public record Span(String text, boolean isBold) {}

  public static Primer of(Language language) {
    String file = language == Language.CHINESE ? "raft-primer.zh.md" : "raft-primer.md";
    List<Section> sections = new ArrayList<>();
    for (String section : read(file).replace("\r", "").strip().split("\n+(?=## )", -1)) {
      Deque<String> parts = new ArrayDeque<>(List.of(section.split("\n\n+|\n(?=- )", -1)));
      String title = parts.remove().replaceFirst("#+ ", "");
      List<Block> blocks = new ArrayList<>();
      while (!parts.isEmpty()) {
        blocks.add(takeBlock(parts));
      }
      sections.add(new Section(title, List.copyOf(blocks)));
    }
    return new Primer(List.copyOf(sections));
  }

  private static String read(String file) {
    return BuiltInFile.text("primer", file);
  }

  /** The paragraph after a picture is its caption. */
  private static Block takeBlock(Deque<String> parts) {
    String text = parts.remove().replace('\n', ' ');
    Matcher figure = FIGURE.matcher(text);
    if (figure.matches()) {
      String caption = parts.remove().replace('\n', ' ').replace("*", "");
      return new Figure(read(figure.group(2)), figure.group(1), caption);
    }
    boolean isItem = text.startsWith("- ");
    return new Paragraph(spansOf(isItem ? text.substring(2) : text), isItem);
  }

  /** The window's font has no italics, and it opens no links. Both become quotations. */
  private static List<Span> spansOf(String text) {
    List<Span> spans = new ArrayList<>();
    Matcher marked = MARKED.matcher(text);
    int at = 0;
    while (marked.find()) {
      spans.add(new Span(text.substring(at, marked.start()), false));
      spans.add(
          marked.group(1) != null
              ? new Span(marked.group(1), true)
              : new Span("“" + marked.group(marked.group(2) != null ? 2 : 3) + "”", false));
      at = marked.end();
    }
    spans.add(new Span(text.substring(at), false));
    return spans.stream().filter(span -> !span.text().isEmpty()).toList();
  }
}
