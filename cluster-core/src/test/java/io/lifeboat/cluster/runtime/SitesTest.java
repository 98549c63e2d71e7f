package io.lifeboat.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters with sites, in simulated time. */
@Tag("integration")
class SitesTest {
  private static final NodeId FRA_1 = NodeId.of(1);
  private static final NodeId PAR_1 = NodeId.of(4);

  private static String clientSite(SiteRun run) {
    return run.state().system().siteOf(NodeId.CLIENT).orElseThrow().name();
  }

  @ParameterizedTest
  @EnumSource
  void distancesAreNoFaultAndSurviveHealing(Algorithm algorithm) {
    try (SiteRun run = SiteRun.of("three-sites", algorithm)) {
      run.ok(new NemesisCommand.HealAll(""));

      assertThat(run.state().leader()).isIn(FRA_1, NodeId.of(2));
      assertThat(run.measureWriteMs()).isBetween(10.0, 13.0);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void movingFirstLeaderToClientsIsNoFailover(long seed) {
    try (SiteRun run = new SiteRun(SystemFiles.exampleWith(3), Algorithm.RAFT, seed)) {
      assertThat(run.failovers()).isEmpty();

      run.ok(new NemesisCommand.LoseSite("Frankfurt", 0));
      assertThat(run.failovers()).extracting(Failover::number).containsExactly(1);
    }
  }

  @Test
  void clientsLeaveLostSiteAndReturnWithIt() {
    try (SiteRun run = SiteRun.of("three-sites", Algorithm.RAFT)) {
      run.ok(new NemesisCommand.LoseSite("Frankfurt", 0));
      assertThat(clientSite(run)).isEqualTo("Paris");
      assertThat(run.serves()).isTrue();
      assertThat(run.submit(new OperatorCommand.StartNode(FRA_1)).explanation())
          .hasToString("the site Frankfurt is down");

      run.ok(new NemesisCommand.HealAll(""));
      assertThat(clientSite(run)).isEqualTo("Frankfurt");
      assertThat(run.state().topology().running()).hasSize(5);
    }
  }

  @Test
  void clientsStayWithSiteThatIsCutOff() {
    try (SiteRun run = SiteRun.of("three-sites", Algorithm.RAFT)) {
      run.ok(new NemesisCommand.CutSite("Frankfurt", 0));

      assertThat(run.serves()).isFalse();
      assertThat(clientSite(run)).isEqualTo("Frankfurt");
      assertThat(run.state().leader()).isIn(NodeId.of(3), NodeId.of(4), NodeId.of(5));
    }
  }

  @Test
  void cutFollowsClientsWhoMoveIntoItsSite() {
    try (SiteRun run = SiteRun.of("two-sites", Algorithm.RAFT)) {
      run.ok(new NemesisCommand.CutSite("Paris", 0));
      run.ok(new NemesisCommand.LoseSite("Frankfurt", 0));

      assertThat(run.state().topology().isLinked(NodeId.CLIENT, PAR_1)).isTrue();
    }
  }

  @Test
  void fencedSiteDoesNotReturn() {
    try (SiteRun run = SiteRun.of("two-sites", Algorithm.RAFT)) {
      run.ok(new NemesisCommand.LoseSite("Frankfurt", 0));
      run.ok(new OperatorCommand.FenceSite("frankfurt"));
      run.ok(new NemesisCommand.HealAll(""));

      assertThat(run.state().topology().running()).containsExactly(PAR_1, NodeId.of(5));
      run.ok(new OperatorCommand.StartNode(FRA_1));
      assertThat(run.serves()).isTrue();
    }
  }

  @Test
  void newMemberHasDelaysOfItsSite() {
    try (SiteRun run = SiteRun.of("three-sites", Algorithm.RAFT)) {
      NodeId added = NodeId.of(6);
      run.ok(new OperatorCommand.ReplaceNode(NodeId.of(5), added));
      run.ok(new OperatorCommand.TransferLeadership(added));

      assertThat(run.state().system().siteOf(added)).map(Site::name).contains("Virginia");
      assertThat(run.measureWriteMs()).isGreaterThan(90 + 80);
    }
  }

  @Test
  void keyOfSystemCanBeGivenWrongValue() throws BadScenarioException {
    SystemDescription system = SystemFormat.parse("f", "{\"keys\": {\"seat/A12\": \"sold\"}}");
    try (SiteRun run = new SiteRun(system, Algorithm.RAFT, 1)) {
      Outcome changed =
          run.submit(new NemesisCommand.ChangeState(FRA_1, "seat/A12", false, null, "free"));

      assertThat(changed.explanation())
          .hasToString("n1 now has \"free\" for seat/A12 instead of \"sold\"");
    }
  }

  @Test
  void dataDirectoryRemembersSystemAndAddedNodes(@TempDir Path folder) throws IOException {
    SystemDescription system = SystemFiles.exampleWith(2);
    SystemDescription grown = system.withNodeIn(NodeId.of(6), system.sites().getLast());
    try (DataDirectory data = DataDirectory.open(folder, 5, EngineKind.ATOMIX)) {
      data.storeSystem(grown.withStatus(system.sites().getFirst(), Site.Status.LOST));

      assertThat(data.adoptSystem(SystemDescription.NONE)).isEqualTo(grown);
      assertThat(data.adoptSystem(system)).isEqualTo(grown);
    }
  }
}
