package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.Hosting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostsFileTest {
  private static Hosting parse(String second) throws BadScenarioException {
    return HostsFile.parse(
        "hosts.json",
        "{`hosts`: [{`name`: `a`, `address`: `a.example`, `nodes`: [`N2`]}, {`address`: `b.example`, %s}]}"
            .formatted(second)
            .replace('`', '"'));
  }

  @Test
  void assignsNodesExplicitlyOrRoundRobin() throws Exception {
    Hosting hosting = parse("`name`: `b`, `ssh`: ` me@b `, `lifeboat`: `~/my $(things)/lifeboat`");
    assertThat(hosting.names().values()).startsWith("a", "a", "a", "b");
    assertThat(hosting.hosts().getLast().agent())
        .contains("BatchMode=yes")
        .endsWith("--", "me@b", "'./my $(things)/lifeboat' agent");
  }

  @Test
  void findsAllMistakesInOnePass() {
    assertThatThrownBy(() -> parse("`name`: `a`, `lifeboat`: `rm`, `nodes`: [`n2`]"))
        .hasMessageContaining("\"name\"")
        .satisfies(first ->
            assertThat(first.getSuppressed())
                .satisfiesExactly(
                    second -> assertThat(second).hasMessageContaining("\"lifeboat\""),
                    third -> assertThat(third).hasMessageContaining("\"nodes\"")));
  }

  @Test
  void plainProgramIsUnquotedAndOverridesConfiguredCommand() {
    assertThat(HostsFile.ssh("b", "C:/tools/lifeboat", "agent"))
        .containsSequence("-o", "RemoteCommand=none")
        .endsWith("C:/tools/lifeboat agent");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "`name`: `a`",
        "`name`: `b`, `nodes`: [`n2`]",
        "`name`: `b`, `ssh`: `-oProxyCommand=x`",
        "`name`: `b`, `lifeboat`: `rm`",
        "`name`: `b`, `lifeboat`: `'; x '/lifeboat`"
      })
  void rejectsDuplicatesAndCommandsWithErrorLocation(String second) {
    assertThatThrownBy(() -> parse(second))
        .isInstanceOf(BadScenarioException.class)
        .hasMessageStartingWith("hosts.json:1:");
  }
}
