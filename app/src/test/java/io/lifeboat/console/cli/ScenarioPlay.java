package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.History;
import io.lifeboat.console.application.state.ChecksumCheck;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.headline.SentenceCheck;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** One {@code lifeboat run} of a scenario, with the files that it wrote. */
record ScenarioPlay(CommandRun run, Path recording, Path report) {

  /** Plays a shipped scenario or a file, always with the same seed. */
  static ScenarioPlay of(String scenario, TimeMode time, Path folder, String... options) {
    Path recording = recordingOf(scenario, time, folder);
    Path report = Path.of(recording + ".json");
    Stream<String> arguments =
        Stream.of(
            "run",
            scenario,
            "--seed",
            "29",
            "--time",
            time.name().toLowerCase(Locale.ROOT),
            "--history",
            recording.toString(),
            "--report",
            report.toString());
    CommandRun run =
        CommandRun.of(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
    return new ScenarioPlay(run, recording, report);
  }

  static Path recordingOf(String scenario, TimeMode time, Path folder) {
    return folder.resolve(Path.of(scenario).getFileName() + "-" + time + ".lifeboat");
  }

  /** The verdict of each check, as in "linearizable: holds". */
  List<String> verdicts() throws IOException {
    return JsonMapper.shared()
        .readTree(Files.readString(report))
        .required("checks")
        .valueStream()
        .map(check ->
            check.required("name").asString() + ": " + check.required("verdict").asString())
        .toList();
  }

  List<FactRecord> facts() throws IOException {
    return History.read(recording).facts();
  }

  void assertChecksHold() {
    assertThat(run.code()).as(run.output()).isEqualTo(ExitCode.HOLDS);
  }

  void assertOutcomesAddUp() throws IOException {
    assertThat(AccountCheck.mismatchIn(facts())).isEmpty();
  }

  void assertNarrationIsAccurate() throws IOException {
    assertThat(recording).as(run.output()).exists();
    assertThat(ChecksumCheck.untrueIn(facts(), ReplicaChecksum::of)).as("checksums").isEmpty();
    assertThat(SentenceCheck.untrueIn(recording)).as("sentences about %s", recording).isEmpty();
  }

  void assertHoldsAndIsReportedAccurately() throws IOException {
    assertChecksHold();
    assertOutcomesAddUp();
    assertNarrationIsAccurate();
  }
}
