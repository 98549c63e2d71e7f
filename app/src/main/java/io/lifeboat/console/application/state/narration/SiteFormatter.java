package io.lifeboat.console.application.state.narration;

import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.quorum.SiteOutlook;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says what the sites survive, and what they cost. */
public final class SiteFormatter {
  private static final Set<FaultKind> KEEP_THE_PACE =
      Sets.immutableEnumSet(
          FaultKind.KILL,
          FaultKind.FREEZE,
          FaultKind.ISOLATE,
          FaultKind.PARTITION,
          FaultKind.SITE_LOST,
          FaultKind.SITE_CUT);

  private SiteFormatter() {}

  /** Whether the cluster survives the loss of a site. */
  public static Text verdict(SiteOutlook outlook) {
    List<String> needed = outlook.neededSites().stream().map(Site::name).toList();
    if (!needed.isEmpty()) {
      return Text.of(needed.size() == 1 ? SiteMsg.NEEDS_SITE : SiteMsg.NEEDS_SITES, needed);
    }
    return Text.of(
        outlook.system().sites().stream().allMatch(Site::isUp)
            ? SiteMsg.SURVIVES_ANY
            : SiteMsg.SURVIVES_ANOTHER);
  }

  /** The few words on a site's box; empty while there is no service that its loss could end. */
  public static Optional<Text> standing(Site site, ConsoleState state) {
    if (state.system().nodesIn(site, state.cluster().presentNodes()).isEmpty() && site.isUp()) {
      return Optional.of(Text.of(SiteMsg.NO_MEMBERS));
    }
    if (!site.isUp()
        && new SiteRules(state.cluster()).isFenced(site)
        && !state.system().nodesIn(site, state.cluster().presentNodes()).isEmpty()) {
      return Optional.of(Text.of(SiteMsg.FENCED));
    }
    return switch (site.status()) {
      case LOST -> Optional.of(Text.of(SiteMsg.LOST));
      case CUT -> Optional.of(Text.of(SiteMsg.CUT));
      case DARK -> Optional.of(Text.of(SiteMsg.DARK));
      case UP ->
          Optional.of(state)
              .filter(SiteFormatter::hasOutlook)
              .map(_ ->
                  Text.of(state.sites().canLose(site) ? SiteMsg.CAN_BE_LOST : SiteMsg.IS_NEEDED));
    };
  }

  private static boolean hasOutlook(ConsoleState state) {
    return state.phase() == ConsoleState.Phase.RUNNING && state.topology().hasQuorum();
  }

  /** Which sites are not up, and where their clients are; empty if all are up. */
  public static Optional<Text> news(SystemDescription system) {
    Stream<Text> sites =
        system.sites().stream()
            .filter(site -> !site.isUp())
            .map(site ->
                Text.of(
                    switch (site.status()) {
                      case LOST -> SiteMsg.IS_LOST;
                      case CUT -> SiteMsg.IS_CUT;
                      case DARK, UP -> SiteMsg.IS_DARK;
                    },
                    site.name()));
    Stream<Text> clients =
        system.siteOf(NodeId.CLIENT).stream()
            .filter(site -> !site.clients())
            .map(site -> Text.of(SiteMsg.CLIENTS_MOVED, site.name()));
    return Stream.concat(sites, clients).reduce(Wording::joinSentences);
  }

  /**
   * Empty while something else than distance slows writes, and for a trainee, who must find out.
   */
  public static Optional<Text> writeTime(ConsoleState state) {
    boolean isPlain =
        state.system().hasSites()
            && state.service().leaderReady()
            && !state.ledger().hidden()
            && !state.isDegraded()
            && state.faults().stream().allMatch(fault -> KEEP_THE_PACE.contains(fault.kind()));
    return Optional.ofNullable(isPlain ? state.service().leader() : null)
        .flatMap(state.cluster().sites()::writeTime)
        .map(time ->
            describe(time, state.system(), time.ms(state.run().engine(), state.workload())));
  }

  private static Text describe(SiteOutlook.WriteTime time, SystemDescription system, int millis) {
    Duration ms = Duration.ofMillis(millis);
    Site far = time.leaderSite();
    if (far != null) {
      return Text.of(SiteMsg.WRITE_FAR, ms, far.name());
    }
    return Text.of(
        system.isIn(NodeId.CLIENT, time.waitsFor()) ? SiteMsg.WRITE_LOCAL : SiteMsg.WRITE_WAITS,
        ms,
        time.waitsFor().name());
  }

  /**
   * What a system would survive and cost, with the leader in its best place. Empty without sites.
   */
  public static Optional<Text> forecast(SystemDescription system, EngineKind engine) {
    SiteOutlook outlook = SiteOutlook.atStart(system);
    if (!system.hasSites()) {
      return Optional.empty();
    }
    Stream<Text> usual =
        bestWriteTime(outlook).stream()
            .map(time -> sentence(describe(time, system, time.ms(engine, WorkloadSettings.SHOP))));
    return Stream.of(Stream.of(verdict(outlook)), usual, losses(outlook, engine), stranded(outlook))
        .flatMap(sentences -> sentences)
        .reduce(Wording::joinSentences);
  }

  private static Optional<SiteOutlook.WriteTime> bestWriteTime(SiteOutlook outlook) {
    return outlook.topology().running().stream()
        .flatMap(leader -> outlook.writeTime(leader).stream())
        .min(
            Comparator.comparing((SiteOutlook.WriteTime time) -> time.leaderSite() != null)
                .thenComparingInt(SiteOutlook.WriteTime::leastMs));
  }

  /** What a write takes after each loss that the cluster survives. */
  private static Stream<Text> losses(SiteOutlook outlook, EngineKind engine) {
    List<Text> times = new ArrayList<>();
    for (Site site : outlook.system().sites()) {
      SystemDescription left = outlook.system().withStatus(site, Site.Status.LOST);
      bestWriteTime(new SiteOutlook(left, outlook.afterLossOf(site)))
          .map(time -> Duration.ofMillis(time.ms(engine, WorkloadSettings.SHOP)))
          .ifPresent(time -> times.add(Text.of(SiteMsg.AFTER_LOSS, site.name(), time)));
    }
    return times.isEmpty() ? Stream.empty() : Stream.of(Text.of(SiteMsg.AFTER_LOSSES, times));
  }

  /** A cut is worse than a loss for the clients' own site, unless it has a majority. */
  private static Stream<Text> stranded(SiteOutlook outlook) {
    return outlook.system().siteOf(NodeId.CLIENT).stream()
        .filter(site ->
            bestWriteTime(new SiteOutlook(outlook.system(), outlook.afterCutOf(site))).isEmpty())
        .map(site -> Text.of(SiteMsg.CLIENTS_STRANDED, site.name()));
  }

  private static Text sentence(Text clause) {
    return Text.of(SiteMsg.SENTENCE, clause).capitalised();
  }

  /** A site's members, its standing and its round trips. */
  public static Text line(Site site, ConsoleState state) {
    List<NodeId> inside =
        state.system().nodesIn(site, state.cluster().presentNodes().plus(NodeId.CLIENT));
    List<Text> trips =
        state.system().sites().stream()
            .filter(other -> !other.equals(site))
            .map(other ->
                Text.of(
                    SiteMsg.ROUND_TRIP_TO,
                    other.name(),
                    Duration.ofMillis(site.roundTripMsTo(other))))
            .toList();
    return Text.of(
        SiteMsg.LINE,
        site.name(),
        inside.isEmpty() ? "–" : Wording.of(inside),
        standing(site, state).<Object>map(text -> text).orElse("–"),
        trips);
  }

  /** For a terminal; empty without sites. */
  public static List<Text> lines(ConsoleState state) {
    return state.system().hasSites()
        ? Stream.concat(
                state.system().sites().stream().map(site -> line(site, state)),
                writeTime(state).map(SiteFormatter::sentence).stream())
            .toList()
        : List.of();
  }
}
