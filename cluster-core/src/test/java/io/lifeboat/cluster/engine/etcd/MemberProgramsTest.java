package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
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

  private final MemberPrograms programs = new MemberPrograms(OLD, NEW, OLD);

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
    MemberPrograms alone = new MemberPrograms(OLD, null, OLD);
    assertThatThrownBy(() -> alone.named("new")).hasMessageContaining("--new-etcd PATH");
    assertThatThrownBy(() -> programs.named("/bin/sh")).hasMessageContaining("old or new");
    assertThat(alone.upgradeObstacle()).contains(Explanation.ETCD_NO_NEW_PROGRAM.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.23", "3.4.37", "3.6.0-rc.1", "3.50.0"})
  void onlyNextMinorVersionIsAnUpgrade(String version) {
    assertThat(programs.upgradeObstacle()).isEmpty();
    assertThat(new MemberPrograms(OLD, program(version), OLD).upgradeObstacle())
        .contains(Explanation.ETCD_NOT_NEXT_VERSION.of("3.4.23", "3.5", version));
  }

  @Test
  void installedProgramIsTheNewOneIfTheNamedOneIsOlder() throws IOException {
    assertThat(new MemberPrograms(OLD, null, NEW).upgradeObstacle()).isEmpty();
    assertThat(new MemberPrograms(OLD, null, NEW).named("new")).isEqualTo(NEW);
    assertThat(new MemberPrograms(OLD, NEW, program("3.5.1")).named("new")).isEqualTo(NEW);
  }

  @Test
  void refusalOffersToStartFromAnOlderVersion() {
    EtcdProgram latest = program("3.7.1");
    Phrase none = Explanation.ETCD_NO_NEW_PROGRAM.of();
    Phrase swapped = Explanation.ETCD_NOT_NEXT_VERSION.of("3.7.1", "3.8", "3.6.14");

    assertThat(new MemberPrograms(latest, null, latest).upgradeObstacle())
        .contains(Explanation.ETCD_OR_FROM_OLDER.of(none, "3.6", "3.7.1"));
    assertThat(new MemberPrograms(OLD, null, latest).upgradeObstacle())
        .contains(Explanation.ETCD_OR_FROM_OLDER.of(none, "3.6", "3.7.1"));
    assertThat(new MemberPrograms(latest, program("3.6.14"), latest).upgradeObstacle())
        .contains(Explanation.ETCD_OR_FROM_OLDER.of(swapped, "3.6", "3.7.1"));
    assertThat(new MemberPrograms(latest, null, null).upgradeObstacle()).contains(none);
  }

  @ParameterizedTest
  @EnumSource(names = {"ATOMIX", "PAXOS"})
  void embeddedEngineHasNoSecondProgram(EngineKind engine) {
    assertThat(CommandSupport.of(engine).upgradeObstacle())
        .contains(Explanation.NO_SECOND_PROGRAM.of());
  }
}
