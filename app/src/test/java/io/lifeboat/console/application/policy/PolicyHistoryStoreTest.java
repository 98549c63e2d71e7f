package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.files.UserFile;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyHistoryStoreTest {
  private static final Instant AT = Instant.parse("2026-11-23T10:15:30Z");

  @TempDir Path folder;
  private Path file;
  private PolicyHistoryStore store;

  @BeforeEach
  void aStore() {
    file = folder.resolve("deeper").resolve("policies.json");
    store = new PolicyHistoryStore(file);
  }

  private static PolicyVersion version(int number) {
    Draft draft = new Draft("p" + number, PolicyLanguage.LUA, "-- 策略 \"" + number + "\"\n");
    return new PolicyVersion(draft, AT.plusSeconds(number), "alice");
  }

  private String problem() {
    UserFile.Loaded<PolicyHistory> loaded = store.load();
    assertThat(loaded.content().versions()).isEmpty();
    return Messages.strict(Language.ENGLISH).format(Objects.requireNonNull(loaded.problem()));
  }

  @Test
  void roundTripsHistory() throws IOException {
    PolicyHistory history =
        PolicyHistory.none()
            .with(version(1))
            .with(new PolicyVersion(Draft.builtIn("cost-first", PolicyLanguage.PYTHON), AT, "bob"));
    store.save(history);
    UserFile.Loaded<PolicyHistory> loaded = store.load();
    assertThat(loaded.problem()).isNull();
    assertThat(loaded.content()).isEqualTo(history);
    try (var files = Files.list(file.getParent())) {
      assertThat(files.map(Path::getFileName).map(Path::toString).toList())
          .containsExactly("policies.json");
    }
  }

  @Test
  void missingFileLoadsAsEmptyHistory() {
    assertThat(store.load()).isEqualTo(new UserFile.Loaded<>(PolicyHistory.none(), null));
  }

  @Test
  void keepsLastFiftyVersionsWithoutConsecutiveDuplicates() {
    PolicyHistory history = PolicyHistory.none();
    for (int i : IntStream.range(0, 60).toArray()) {
      history = history.with(version(i)).with(version(i));
    }
    List<PolicyVersion> versions = history.versions();
    assertThat(versions).hasSize(PolicyHistory.MAX_VERSIONS);
    assertThat(versions.getFirst()).isEqualTo(version(59));
    assertThat(versions.getLast()).isEqualTo(version(10));
    assertThat(versions.getFirst().shortHash()).hasSize(8);
  }

  @Test
  void movesCorruptFileAsideAndReportsPosition() throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "{\n  \"versions\": [\n    { \"name\": 3 }\n  ]\n}\n");
    assertThat(problem()).contains("line 3, column 15").contains("policies.json.refused");
    assertThat(file).doesNotExist();
    assertThat(file.resolveSibling("policies.json.refused")).exists();
    Files.writeString(file, "{ \"versions\": [] } more");
    assertThat(problem()).contains("policies.json.refused-2");
  }

  @Test
  void rejectsTextWithHashMismatch() throws IOException {
    store.save(PolicyHistory.none().with(version(1)));
    Files.writeString(file, Files.readString(file).replace("-- ", "--! "));
    assertThat(problem()).contains("line 2").contains("not that of its hash");
  }

  @Test
  void rejectsMissingUnknownOrMalformedFields() throws IOException {
    store.save(PolicyHistory.none().with(version(1)));
    String whole = Files.readString(file);
    Files.writeString(file, whole.replace("\"by\"", "\"who\""));
    assertThat(problem()).contains("unknown field \"who\"");
    Files.writeString(file, whole.replaceAll("\"by\"[^\n]*\n", ""));
    assertThat(problem()).contains("missing field \"by\"");
    Files.writeString(file, whole.replace("\"lua\"", "\"perl\""));
    assertThat(problem()).contains("for \"language\"");
    Files.writeString(file, whole.replace("2026-11-23T", "23 November "));
    assertThat(problem()).contains("an activated version");
    Files.write(file, new byte[] {(byte) 0xff, (byte) 0xfe});
    assertThat(problem()).contains("UTF-8");
  }
}
