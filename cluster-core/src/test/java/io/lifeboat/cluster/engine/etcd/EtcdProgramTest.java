package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdProgramTest {
  @TempDir Path folder;

  @Test
  void missingProgramSaysHowToInstallIt() {
    assertThatThrownBy(() -> EtcdProgram.find(null, List.of(folder.toString())))
        .hasMessageContaining("--etcd PATH");
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, ID=debian, ada, “sudo apt install etcd-server etcd-client”",
    "Linux, ID=pop;ID_LIKE=\"ubuntu debian\", root, “apt install",
    "Linux, ID=ubuntu;ID_LIKE=debian;VERSION_CODENAME=jammy, ada, etcd.io",
    "Linux, ID=fedora, ada, dnf install etcd",
    "Linux, ID=rocky;ID_LIKE=\"rhel fedora\", ada, etcd.io",
    "Mac OS X, '', ada, “brew install etcd”",
    "Windows 11, '', ada, etcd.io"
  })
  void adviceFitsTheSystem(String system, String release, String user, String expected) {
    assertThat(new ExplainedIOException(InstallAdvice.of(system, release.replace(';', '\n'), user)))
        .hasMessageContaining(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd Version: 3.3.25", "something else"})
  void oldOrOtherProgramIsRefused(String output) throws IOException {
    Path program = Files.writeString(folder.resolve("etcd"), "#!/bin/sh\necho " + output + "\n");
    program.toFile().setExecutable(true);

    assertThatThrownBy(() -> EtcdProgram.find(program.toString(), List.of()))
        .hasMessageContaining("3.4 or later");
  }

  @Test
  void homebrewIsSearchedAfterPath() {
    assertThat(EtcdProgram.searchFolders("/usr/bin" + File.pathSeparator + "/bin"))
        .startsWith("/usr/bin", "/bin", "/opt/homebrew/bin", "/usr/local/bin");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the program is a shell script")
  void linkedProgramIsFoundInLaterFolder() throws IOException {
    Path program =
        Files.writeString(folder.resolve("cellar"), "#!/bin/sh\necho etcd Version: 3.6.1\n");
    program.toFile().setExecutable(true);
    Path link = Files.createSymbolicLink(folder.resolve("etcd"), program);

    assertThat(EtcdProgram.find(null, List.of(folder + "/missing", folder.toString())))
        .isEqualTo(new EtcdProgram(link, "3.6.1"));
  }

  @Test
  void flagsAreReadAsEtcdReadsThem() throws IOException {
    assertThat(
            MemberFlags.parse(
                List.of("--force-new-cluster", "--data-dir", "n1-x", "-pre-vote=false")))
        .isEqualTo(Map.of("force-new-cluster", "true", "data-dir", "n1-x", "pre-vote", "false"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--log-outputs=/etc/x",
        "--listen-metrics-urls=http://0.0.0.0:1",
        "ETCD_WAL_DIR=x",
        "--wal-dir=x",
        "--discovery=x",
        "--log-level",
        "--pre-vote=maybe",
        "n1"
      })
  void flagThatNamesFileOrHostOrLacksValueIsRefused(String flag) {
    assertThatThrownBy(() -> MemberFlags.parse(List.of(flag)))
        .hasMessageStartingWith(flag + " is not accepted");
  }

  @Test
  void linesOfMemberAddAreReadAsFlags() throws IOException {
    assertThat(MemberFlags.parse(List.of("ETCD_NAME=\"n4\"", "ETCD_INITIAL_CLUSTER=n4=a,n1=b")))
        .isEqualTo(Map.of("name", "n4", "initial-cluster", "n4=a,n1=b"));
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.45,4,4",
    "3.5.29,4,4",
    "3.5.30,4,3",
    "3.5.30,3,3",
    "3.5.30,1,1",
    "3.6.10,4,4",
    "3.6.11,5,4",
    "3.7.0-rc.0,4,3"
  })
  void newerVersionsAddMemberWithQuorumOfLargerCluster(String version, int voters, int needed) {
    assertThat(new EtcdProgram(Path.of("etcd"), version).votersNeededToAdd(voters))
        .isEqualTo(needed);
  }
}
