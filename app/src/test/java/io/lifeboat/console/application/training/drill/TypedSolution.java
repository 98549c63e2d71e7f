package io.lifeboat.console.application.training.drill;

import io.lifeboat.console.application.training.drill.file.Drill;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Does in a shell what the reader of a model answer does: fill in values, wait, and try again. */
final class TypedSolution {
  private static final String FOLLOWER = "awk '$2 ~ /^http/ && !/ true |no leader/";

  /** How each value is read from the output so far. */
  private static final Map<String, String> READERS =
      Map.ofEntries(
          Map.entry("REVISION", "awk '/\"Revision\"/ {print $3}'"),
          Map.entry("N2_ID", "awk '$6 == \"n2\" {print $2}'"),
          Map.entry("N3_ID", "awk '$6 == \"n3\" {print $2}'"),
          Map.entry("NEW_ID", "awk '/^Member .* added/ {print $2}'"),
          Map.entry("INTACT_URL", "awk -F', ' '/^http/ && seen[$2]++ {print $1; exit}'"),
          Map.entry("LEADER_URL", "awk '/ true / {print $2}'"),
          Map.entry("LEADER", "awk '/ true / {print \"n\" substr($2, length($2))}'"),
          Map.entry("SICK_MEMBER", "awk '/is unhealthy/ {print \"n\" substr($1, length($1))}'"),
          Map.entry(
              "CORRUPT_MEMBER",
              "awk -F', ' '/^http/ {count[$2]++; node[$2] = substr($1, length($1))}"
                  + " END {for (hash in count) if (count[hash] == 1) print \"n\" node[hash]}'"),
          Map.entry("CORRUPT_ID", "awk -v name=$corrupt_member '$6 == name {print $2}'"),
          Map.entry("CORRUPT_PEER_URL", "awk -v name=$corrupt_member '$6 == name {print $8}'"),
          Map.entry("LEADER_ID", "awk '/ true / {print $4}'"),
          Map.entry("OTHER_FOLLOWER_URL", FOLLOWER + " {last = $2} END {print last}'"),
          Map.entry("FOLLOWER_ID", FOLLOWER + " {print $4; exit}'"),
          Map.entry("FOLLOWER_URL", FOLLOWER + " {print $2; exit}'"),
          Map.entry(
              "LEADERLESS_MEMBER",
              "awk '$2 ~ /^http/ && /no leader/ {print \"n\" substr($2, length($2))}'"),
          Map.entry("PREFIX", "awk -F/ '/^apps/ {print $1 \"/\" $2; exit}'"));

  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\b(?:OLD_)?(" + String.join("|", READERS.keySet()) + ")\\b");

  private TypedSolution() {}

  /** Lines for one POSIX shell, which writes files into its working directory. */
  static List<String> of(Drill drill) {
    List<String> lines = new ArrayList<>();
    Set<String> known = new HashSet<>();
    for (String listed : drill.solution()) {
      String line = listed;
      Matcher found = PLACEHOLDER.matcher(listed);
      while (found.find()) {
        String variable = found.group().toLowerCase(Locale.ROOT);
        if (known.add(variable)) {
          lines.add(
              variable
                  + "=$("
                  + Objects.requireNonNull(READERS.get(found.group(1)), listed)
                  + " screen)");
        }
        line = line.replaceAll("\\b" + found.group() + "\\b", "\\${" + variable + "}");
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
    return line.matches(".* (member add|member remove|member promote|endpoint hashkv) .*")
        ? "until " + line + " >answer; do sleep 1; done; cat answer >>screen"
        : line + " >>screen";
  }
}
