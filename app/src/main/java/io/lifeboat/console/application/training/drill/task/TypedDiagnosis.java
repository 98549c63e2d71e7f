package io.lifeboat.console.application.training.drill.task;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The words after {@code lifeboat task answer} or {@code postpone}. */
sealed interface TypedDiagnosis {
  record Valid(MalfunctionKind kind, List<NodeId> nodes) implements TypedDiagnosis {}

  record Invalid(Text reason) implements TypedDiagnosis {}

  /** The order of the words, their case and what separates them do not matter. */
  static TypedDiagnosis parse(
      String action, String typed, List<MalfunctionKind> choices, List<NodeId> known) {
    List<String> words = new ArrayList<>();
    Set<NodeId> nodes = new LinkedHashSet<>();
    for (String word : split(typed)) {
      if (!word.matches("n?\\d{1,9}")) {
        words.add(word);
      } else if (known.stream().anyMatch(node -> node.value().equals(word))) {
        nodes.add(new NodeId(word));
      } else {
        return new Invalid(Text.of(ShellMsg.UNKNOWN_NODE, word, known));
      }
    }
    Map<String, MalfunctionKind> spellings = new LinkedHashMap<>();
    for (MalfunctionKind choice : choices) {
      spellings.put(choice.word(), choice);
      spellings.put(String.join("-", split(choice.word()).reversed()), choice);
    }
    String name = PlainLine.abbreviate(words.isEmpty() ? typed : String.join("-", words));
    MalfunctionKind kind = spellings.get(name);
    if (kind == null) {
      return new Invalid(
          KeywordMatcher.nearest(name, spellings.keySet())
              .map(spellings::get)
              .map(near -> Text.of(ShellMsg.NEAREST_CAUSE, name, near.word()))
              .orElseGet(() -> Text.of(ShellMsg.UNKNOWN_CAUSE, name)));
    }
    return kind.isNodeSpecific() && nodes.isEmpty()
        ? new Invalid(Text.of(ShellMsg.NEEDS_NODE, action + " " + synopsis(kind)))
        : new Valid(kind, List.copyOf(nodes));
  }

  /** Replaces the names of nodes, which may have hyphens like a cause. */
  static String withIds(String typed, SystemDescription system) {
    return Pattern.compile("[^\\s,，]+")
        .matcher(typed)
        .replaceAll(word ->
            system
                .findNode(word.group())
                .map(NodeId::value)
                .orElseGet(() -> Matcher.quoteReplacement(word.group())));
  }

  static String synopsis(MalfunctionKind kind) {
    if (kind == MalfunctionKind.PARTITION) {
      return kind.word() + " NODE...";
    }
    return kind.word() + (kind.isOnLink() ? " NODE [NODE]" : kind.isNodeSpecific() ? " NODE" : "");
  }

  private static List<String> split(String text) {
    return Stream.of(text.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+"))
        .filter(word -> !word.isEmpty())
        .toList();
  }
}
