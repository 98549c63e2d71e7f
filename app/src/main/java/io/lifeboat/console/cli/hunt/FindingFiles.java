package io.lifeboat.console.cli.hunt;

import io.lifeboat.cluster.hunt.Finding;
import io.lifeboat.cluster.hunt.Symptom;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.shell.LauncherScript;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes each finding as a scenario, a recording and a text. It replaces only its own files, each
 * in one step, so that they are whole whenever the hunt is interrupted.
 */
final class FindingFiles {
  private static final String SCENARIO = ".json";
  private static final String TEXT = ".txt";

  private final Path folder;
  private final Messages messages;
  private final TimeMode time;
  private final Map<Long, String> names = new HashMap<>();

  /**
   * @param folder is created with the first finding
   */
  FindingFiles(Path folder, Messages messages, TimeMode time) {
    this.time = time;
    this.folder = folder;
    this.messages = messages;
  }

  /** Writes the finding, in place of its earlier form. */
  void write(Finding finding) throws IOException {
    Files.createDirectories(folder);
    String name = name(finding);
    Path scenario = folder.resolve(name + SCENARIO);
    Path recording = folder.resolve(name + Recordings.SUFFIX);
    Map<String, String> description = new LinkedHashMap<>();
    description.put("en", description(finding, Language.ENGLISH));
    description.put("zh", description(finding, Language.CHINESE));
    replace(scenario, finding.plan().toJson(name, description));
    Path recorded = finding.recording();
    if (recorded != null) {
      try (InputStream in = new FileInputStream(recorded.toFile())) {
        replace(recording, in);
      }
    }
    List<String> lines = describe(finding);
    Symptom symptom = finding.symptom();
    String trace = symptom.kind() == Symptom.Kind.STACK_TRACE ? "\n" + symptom.evidence() : "";
    String sentence = messages.format(FindingFormatter.describeSymptom(symptom));
    replace(folder.resolve(name + TEXT), sentence + "\n" + String.join("\n", lines) + "\n" + trace);
  }

  /** The lines below the sentence of a finding: its figures, and the commands for its files. */
  List<String> describe(Finding finding) {
    String name = name(finding);
    return List.of(
        messages.format(FindingFormatter.figures(finding)),
        messages.get(
            HuntMsg.RUN_IT,
            ShellQuoter.quote(folder.resolve(name + SCENARIO).toString()),
            finding.plan().seed() + (time == TimeMode.SIMULATED ? " --time simulated" : ""),
            LauncherScript.commandToPaste()),
        messages.get(
            HuntMsg.OPEN_IT,
            ShellQuoter.quote(folder.resolve(name + Recordings.SUFFIX).toString()),
            LauncherScript.commandToPaste()),
        messages.get(HuntMsg.FOUND_BY, Versions.lifeboat()));
  }

  private String name(Finding finding) {
    return names.computeIfAbsent(finding.plan().seed(), _ -> freeName(finding));
  }

  private static String description(Finding finding, Language language) {
    Messages words = Messages.of(language);
    return words.format(FindingFormatter.describeSymptom(finding.symptom()))
        + " "
        + words.format(FindingFormatter.figures(finding));
  }

  private String freeName(Finding finding) {
    Symptom first = finding.first();
    String what =
        switch (first.kind()) {
          case ENDLESS_COMMAND -> "endless-" + first.subject();
          case STACK_TRACE -> "stack-trace";
          default -> first.subject();
        };
    String base = what + "-" + finding.plan().seed();
    String name = base;
    for (int number = 2; isTaken(name); number++) {
      name = base + "-" + number;
    }
    return name;
  }

  private boolean isTaken(String name) {
    return Stream.of(SCENARIO, TEXT, Recordings.SUFFIX)
        .anyMatch(ending -> Files.exists(folder.resolve(name + ending), LinkOption.NOFOLLOW_LINKS));
  }

  private void replace(Path file, String text) throws IOException {
    replace(file, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** Avoids channels, because Ctrl+C would close them in mid-write. */
  private void replace(Path file, InputStream content) throws IOException {
    Path next = folder.resolve(file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
    try {
      try (OutputStream out = new FileOutputStream(next.toFile())) {
        content.transferTo(out);
      }
      Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(next);
    }
  }
}
