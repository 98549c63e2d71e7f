package io.lifeboat.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.CertificateInfo;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RefusalReason;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.security.AuditCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
@Tag("integration")
class SecureClusterTest {
  private static final NodeId N1 = NodeId.of(1);
  @TempDir Path data;

  @Test
  void renewsExpiredCertificatesWithoutQuorumAndAuditsEverything() throws IOException {
    try (Driven run =
        new Driven(
            Driven.three()
                .withTolerance(ToleranceLevel.HIGH)
                .withDataDirectory(data)
                .withAccess(Access.FULL.withRole(AccessRole.OPERATOR)))) {
      assertThat(run.facts.await(Fact.Certificates.class, f -> true).all())
          .hasSize(4)
          .extracting(CertificateInfo::untilMillis)
          .doesNotHaveDuplicates();
      assertThat(run.outcome(new NemesisCommand.IsolateNode(N1, 0)))
          .isEqualTo(new Outcome.Fail(FailReason.NOT_ALLOWED, Explanation.NEEDS_INSTRUCTOR.of()));
      long before = run.facts.lastSequence();
      run.cluster
          .config()
          .nodes()
          .forEach(node ->
              run.cluster.submit(
                  new NemesisCommand.ExpireCertificate(node, 1, 0), Actor.INSTRUCTOR));
      run.facts.await(Fact.ConnectionRefused.class, f -> f.reason() == RefusalReason.EXPIRED);
      run.facts.awaitAfter(before, Fact.SteppedDown.class, f -> true);
      run.ok(new OperatorCommand.RenewCertificates());
      run.assertNothingIsLost();
    }
    if (!OS.WINDOWS.isCurrentOs()) {
      assertThat(Files.getPosixFilePermissions(data.resolve("identities/n1.pem")))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
    try (Stream<Path> files = Files.list(data.resolve("audit"))) {
      String log =
          Files.readString(
              files.filter(file -> file.toString().endsWith(".jsonl")).findFirst().orElseThrow());
      assertThat(log)
          .contains("NOT_ALLOWED", "renew-certificates", "client-write")
          .doesNotContain("secret value", "\"name\"");
      assertThat(AuditCheck.of(log).result()).isEqualTo(AuditCheck.Result.INTACT);
    }
  }
}
