package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberProgramsTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final EtcdProgram OLD = program("3.4.23");
  private static final EtcdProgram NEW = program("3.5.30");

  private final MemberPrograms programs = new MemberPrograms(OLD, NEW);

  private static EtcdProgram program(String version) {
    return new EtcdProgram(Path.of("etcd"), version);
  }

  @Test
  void choiceStaysUntilTheOtherIsNamed() throws IOException {
    assertThat(programs.takeStart(N1, false, null)).isEqualTo(OLD);
    programs.choose(N1, programs.named("new"));
    assertThat(programs.of(N1)).isEqualTo(OLD);
    assertThat(programs.takeStart(N1, false, "3.4.0")).isEqualTo(NEW);
    assertThat(programs.takeStart(N1, false, "3.4.0")).isEqualTo(NEW);
    programs.choose(N1, programs.named("old"));
    assertThat(programs.takeStart(N1, false, "3.5.0")).isEqualTo(OLD);
    assertThat(programs.takeStart(N1, false, "3.5.0")).isEqualTo(OLD);
  }

  @Test
  void newMemberFollowsClusterUnlessProgramIsNamed() {
    programs.choose(N1, NEW);
    assertThat(programs.takeStart(N1, true, "3.4.0")).isEqualTo(NEW);
    assertThat(programs.takeStart(N1, true, "3.4.0")).isEqualTo(OLD);
    assertThat(programs.takeStart(N1, true, "3.5.0")).isEqualTo(NEW);
  }

  @Test
  void refusalsSayWhatToPass() {
    MemberPrograms alone = new MemberPrograms(OLD, null);
    assertThatThrownBy(() -> alone.named("new")).hasMessageContaining("--new-etcd PATH");
    assertThatThrownBy(() -> programs.named("/bin/sh")).hasMessageContaining("old or new");
    assertThat(alone.upgradeObstacle()).contains(Explanation.ETCD_NO_NEW_PROGRAM.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.23", "3.4.37", "3.6.0-rc.1", "3.50.0"})
  void onlyNextMinorVersionIsAnUpgrade(String version) {
    assertThat(programs.upgradeObstacle()).isEmpty();
    assertThat(new MemberPrograms(OLD, program(version)).upgradeObstacle())
        .contains(Explanation.ETCD_NOT_NEXT_VERSION.of("3.4.23", "3.5", version));
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void embeddedEngineHasNoSecondProgram(EngineKind engine) {
    assertThat(CommandSupport.of(engine).upgradeObstacle())
        .contains(Explanation.NO_SECOND_PROGRAM.of());
  }
}
