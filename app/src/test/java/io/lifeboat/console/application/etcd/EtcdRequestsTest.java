package io.lifeboat.console.application.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.wording.PastedLines;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EtcdRequestsTest {
  private static final NodeId N2 = NodeId.of(2);
  private static final Fact.MembersSetUp SET_UP =
      new Fact.MembersSetUp(
          "3.4.23",
          "/tmp/it's here",
          IntStream.rangeClosed(1, 4)
              .mapToObj(i ->
                  new MemberSettings(
                      NodeId.of(i),
                      i < 4 ? "a" + i : null,
                      "http://127.0.0.1:2000" + i,
                      "http://127.0.0.1:2001" + i,
                      "n" + i,
                      List.of()))
              .toList());
  private static final ConsoleState STATE =
      Facts.healthy(3)
          .fold()
          .next(new FactRecord(1_000, 9_000_000, FactRecord.CONDUCTOR, null, SET_UP))
          .state();

  @Test
  void terminalGetsEnvironmentAndOnlyCommandsForMembers() {
    assertThat(ask(null).environment()).isEqualTo(EtcdEnvironment.of(STATE).orElseThrow());
    assertThat(ask(new OperatorCommand.StartWithFlags(N2, List.of("--pre-vote"))).outcome())
        .isEqualTo(Outcome.Ok.PLAIN);
    assertThat(ask(new NemesisCommand.HealAll("")).outcome())
        .isEqualTo(new Outcome.Fail(FailReason.NOT_ALLOWED, Explanation.NEEDS_INSTRUCTOR.of()));
    assertThat(EtcdRequests.parseAnswer("")).isEmpty();
  }

  private static EtcdRequests.Answer ask(@Nullable Command command) {
    return EtcdRequests.parseAnswer(
            EtcdRequests.answer(EtcdRequests.request(command), STATE, _ -> Outcome.Ok.PLAIN))
        .orElseThrow();
  }

  @Test
  void environmentListsOnlyMembersAsEndpointsAndQuotesPaths() {
    EtcdEnvironment environment = EtcdEnvironment.of(STATE).orElseThrow();

    assertThat(environment.lines(EtcdEnvironment.Shell.SH))
        .contains(
            "export"
                + " ETCDCTL_ENDPOINTS=http://127.0.0.1:20001,http://127.0.0.1:20002,http://127.0.0.1:20003",
            "export LIFEBOAT_DATA='/tmp/it'\\''s here'",
            "export N4_PEER=http://127.0.0.1:20014");
    assertThat(environment.lines(EtcdEnvironment.Shell.POWERSHELL))
        .contains("$LIFEBOAT_DATA = $env:LIFEBOAT_DATA = '/tmp/it''s here'");
    assertThat(EtcdEnvironment.Shell.POWERSHELL.set("A", "/李娜/a"))
        .isEqualTo("$A = $env:A = '/' + [char]0x674e + [char]0x5a1c + '/a'");
    assertThat(environment.scrapeConfiguration())
        .contains("job_name: lifeboat-etcd", "'127.0.0.1:20003'")
        .doesNotContain("20004");
  }

  @Test
  void plainEnvironmentLeavesEndpointsToTheFlag() {
    assertThat(EtcdEnvironment.of(STATE).orElseThrow().plainLines(EtcdEnvironment.Shell.SH))
        .contains("unset ETCDCTL_ENDPOINTS", "export N4_PEER=http://127.0.0.1:20014")
        .anyMatch(line -> line.startsWith("export ENDPOINTS=http://127.0.0.1:20001,"))
        .noneMatch(line -> line.startsWith("export ETCD"));
  }

  /** Two nodes more, and TLS. */
  private static EtcdEnvironment largerClusterWithTls() {
    List<MemberSettings> nodes =
        IntStream.rangeClosed(1, 6)
            .mapToObj(i ->
                new MemberSettings(
                    NodeId.of(i),
                    null,
                    "https://client" + i,
                    "http://peer" + i,
                    "n" + i,
                    List.of()))
            .toList();
    return new EtcdEnvironment(new Fact.MembersSetUp("3.4.23", "/old", nodes), List.of(N2));
  }

  @ParameterizedTest
  @EnumSource
  void environmentLeavesNothingOfAnEarlierOne(EtcdEnvironment.Shell shell) {
    EtcdEnvironment earlier = largerClusterWithTls();
    EtcdEnvironment now = EtcdEnvironment.of(STATE).orElseThrow();

    assertThat(List.of(now.lines(shell), now.plainLines(shell), earlier.plainLines(shell)))
        .allSatisfy(lines -> assertThat(namesIn(lines)).isEqualTo(namesIn(earlier.lines(shell))));
    assertThat(now.lines(shell)).contains(shell.unset("CERT"), shell.unset("N6_PEER"));
    assertThat(earlier.plainLines(shell))
        .contains(shell.unset("ETCDCTL_CERT"))
        .doesNotContain(shell.unset("CERT"));
  }

  private static List<String> namesIn(List<String> lines) {
    return lines.stream()
        .map(line -> line.replaceFirst(".*?([A-Z]\\w+).*", "$1"))
        .sorted()
        .toList();
  }

  @Test
  void drillShellHidesCertificatesOfAnEarlierCluster() {
    assertThat(EtcdEnvironment.of(STATE).orElseThrow().forShell().variables())
        .containsEntry("CERT", "")
        .doesNotContainKey("ETCDCTL_CERT");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''          | '' | 127.0.0.1
          a,b         | c  | a,b,127.0.0.1
          ''          | c  | c,127.0.0.1
          127.0.0.1,a | '' | 127.0.0.1,a
          127.0.0.10  | '' | 127.0.0.10,127.0.0.1
          *           | '' | *
          """)
  void noProxyGainsTheMembersAndKeepsUsersEntries(String lower, String upper, String expected) {
    EtcdEnvironment.Shell shell = EtcdEnvironment.Shell.SH;

    assertThat(EtcdEnvironment.proxyLine(shell, Map.of("no_proxy", lower, "NO_PROXY", upper)))
        .isEqualTo(shell.set("no_proxy", expected));
  }

  @Test
  void modelAnswersGetQuotedFlagsForTls() {
    List<String> calls =
        BuiltInDrills.Chapter.IN_TERMINAL.drills().stream()
            .flatMap(name -> BuiltInDrills.load(name).solution().stream())
            .filter(line -> line.matches("(curl|etcdctl) .*"))
            .toList();
    List<String> withTls = largerClusterWithTls().withCredentials(calls);

    assertThat(withTls).isNotEmpty().allMatch(line -> line.contains(" --key \"$KEY\" "));
    assertThat(PastedLines.mistakesIn(withTls)).isEmpty();
  }

  @Test
  void restoreUsesTheProgramOfTheInstalledVersion() {
    List<String> old = List.of("etcdctl snapshot save f", "etcdctl snapshot restore f");
    List<String> current = List.of("etcdctl snapshot save f", "etcdutl snapshot restore f");
    List<String> bumped = List.of("etcdutl snapshot restore f --bump-revision 9 --mark-compacted");

    assertThat(forVersion(bumped, "3.7.1")).isEqualTo(bumped);
    assertThat(forVersion(bumped, "3.5.9")).containsExactly(current.getLast());
    assertThat(forVersion(bumped, "3.4.27"))
        .containsExactly("etcdctl snapshot restore f --bump-revision 9 --mark-compacted");
    assertThat(forVersion(bumped, "3.4.23")).containsExactly(old.getLast());
    assertThat(forVersion(old, "3.6.14")).isEqualTo(current);
    assertThat(forVersion(current, "3.4.23")).isEqualTo(old);
  }

  private static List<String> forVersion(List<String> lines, String version) {
    return EtcdctlCommands.forVersion(lines, EtcdVersion.parse(version).orElseThrow());
  }

  @Test
  void actionsShowTheirCommandsOnlyWithEtcd() {
    assertThat(EtcdctlCommands.of(new OperatorCommand.TransferLeadership(N2), STATE))
        .containsExactly("etcdctl --endpoints=$N1_CLIENT move-leader a2");
    assertThat(EtcdctlCommands.of(new OperatorCommand.ClientWrite("k", "$(x)"), STATE))
        .containsExactly("etcdctl --endpoints=$ENDPOINTS put -- k '$(x)'");
    assertThat(EtcdctlCommands.of(new OperatorCommand.RemoveNode(N2), Facts.healthy(3).state()))
        .isEmpty();
  }
}
