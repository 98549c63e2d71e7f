package io.lifeboat.console.application.training.drill;

import io.lifeboat.console.application.training.drill.file.Drill;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Does in a shell what the reader of a model answer does: fill in values, wait, and try again. */
final class TypedSolution {
  private static final Pattern PLACEHOLDER = Pattern.compile("<([a-z0-9-]+)>");

  /** How each value is read from the output so far. */
  private static final Map<String, String> READERS =
      Map.of(
          "revision", "awk '/\"Revision\"/ {print $3}'",
          "n2-id", "awk '$6 == \"n2\" {print $2}'",
          "n3-id", "awk '$6 == \"n3\" {print $2}'",
          "leader-url", "awk '/ true / {print $2}'",
          "leader", "awk '/ true / {print \"n\" substr($2, length($2))}'",
          "sick", "awk '/is unhealthy/ {print \"n\" substr($1, length($1))}'",
          "corrupt",
              "awk -F', ' '/^http/ {count[$2]++; node[$2] = substr($1, length($1))}"
                  + " END {for (hash in count) if (count[hash] == 1) print \"n\" node[hash]}'",
          "corrupt-id", "awk -v name=$corrupt '$6 == name {print $2}'",
          "corrupt-peer-url", "awk -v name=$corrupt '$6 == name {print $8}'");

  private TypedSolution() {}

  /** Lines for one POSIX shell, which writes files into its working directory. */
  static List<String> of(Drill drill) {
    List<String> lines = new ArrayList<>();
    Set<String> known = new HashSet<>();
    for (String listed : drill.solution()) {
      String line = listed;
      Matcher found = PLACEHOLDER.matcher(listed);
      while (found.find()) {
        String variable = found.group(1).replace('-', '_');
        if (known.add(variable)) {
          lines.add(
              variable
                  + "=$("
                  + Objects.requireNonNull(READERS.get(found.group(1)), listed)
                  + " screen)");
        }
        line = line.replace(found.group(), "${" + variable + "}");
      }
      lines.add(type(line));
    }
    return lines;
  }

  private static String type(String line) {
    if (line.contains(" watch ")) {
      return line + " >changes & until grep -qs PUT changes; do sleep 1; done; kill $!";
    }
    if (line.matches(".* endpoint (status|health).*")) {
      return line + " >>screen 2>&1 || true"; // One member does not answer.
    }
    return line.matches(".* (member add|member remove|endpoint hashkv) .*")
        ? "until " + line + " >answer; do sleep 1; done; cat answer >>screen"
        : line + " >>screen";
  }
}
