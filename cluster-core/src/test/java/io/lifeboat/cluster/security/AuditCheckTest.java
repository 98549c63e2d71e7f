package io.lifeboat.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditCheckTest {
  @TempDir Path folder;
  private List<String> lines;

  @BeforeEach
  void write() throws IOException {
    try (AuditFile file = new AuditFile(folder)) {
      file.append("requested", Map.of("name", "张三\n"));
      file.append("completed", Map.of("outcome", "ok"));
    }
    try (Stream<Path> files = Files.list(folder)) {
      lines =
          Files.readAllLines(
              files.filter(file -> file.toString().endsWith(".jsonl")).findFirst().orElseThrow());
    }
  }

  private static AuditCheck.Result check(List<String> lines) {
    return AuditCheck.of(String.join("\r\n", lines)).result();
  }

  @Test
  void ignoresLineEndingDifferences() {
    assertThat(check(lines)).isEqualTo(AuditCheck.Result.INTACT);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void detectsModifiedOrMissingLine(int line) {
    List<String> forged = new ArrayList<>(lines);
    forged.set(line, lines.get(line).replace("event", "Event"));
    assertThat(check(forged)).isEqualTo(AuditCheck.Result.BROKEN);
    forged.remove(line);
    assertThat(check(forged))
        .isEqualTo(line == 3 ? AuditCheck.Result.NOT_CLOSED : AuditCheck.Result.BROKEN);
  }

  @Test
  void recomputedHashChainFailsSignatureCheck() {
    assertThat(
            check(
                List.of(
                    lines.get(0),
                    lines.get(1),
                    lines
                        .get(3)
                        .replace(AuditFile.hash(lines.get(2)), AuditFile.hash(lines.get(1))))))
        .isEqualTo(AuditCheck.Result.BROKEN);
  }

  @Test
  void reportsTruncatedLogAsNotClosed() {
    String text = String.join("\n", lines);
    for (int end = 10; end < text.length(); end++) {
      assertThat(AuditCheck.of(text.substring(0, end)).result())
          .as("cut at %d", end)
          .isEqualTo(AuditCheck.Result.NOT_CLOSED);
    }
    assertThat(AuditCheck.of(text + "\n{\"time").result()).isEqualTo(AuditCheck.Result.BROKEN);
  }

  @Test
  void signerKeepsFingerprintAfterCertificateExpires() throws IOException {
    Identity old =
        new IdentityFiles(folder).renew("console", 0, Instant.parse("2020-01-01T00:00:00Z"));
    Path later = Files.createDirectory(folder.resolve("later"));
    Files.copy(folder.resolve("console.pem"), later.resolve("console.pem"));

    new AuditFile(later).close();

    try (Stream<Path> files = Files.list(later)) {
      Path log = files.filter(file -> file.toString().endsWith(".jsonl")).findAny().orElseThrow();
      assertThat(AuditCheck.of(Files.readString(log)))
          .isEqualTo(new AuditCheck(AuditCheck.Result.INTACT, 2, old.fingerprint()));
    }
  }

  @Test
  void doesNotReplaceUnreadableKey() throws IOException {
    Path key = Files.writeString(folder.resolve("console.pem"), "mine");
    assertThatThrownBy(() -> new AuditFile(folder))
        .hasMessage(Explanation.KEY_FILE_DAMAGED.of(key).toString());
    assertThat(key).hasContent("mine");
  }

  @Test
  void oldFingerprintStaysValidForOneRenewal() throws IOException {
    NodeId node = NodeId.of(1);
    AddressBook book = new AddressBook(new IdentityFiles(folder), InstantSource.system());
    book.enrol(node);
    Credentials.PeerCertificate first =
        Credentials.PeerCertificate.of(book.credentialsOf(node).identity().x509());
    book.renew(node);
    assertThat(
            book.credentialsOf(node).refusalReason(node, first, Instant.now().minusSeconds(3_000)))
        .isNull();
    book.renew(node);
    assertThat(book.credentialsOf(node).refusalReason(node, first, Instant.now()))
        .isEqualTo(RefusalReason.UNKNOWN_KEY);
  }
}
