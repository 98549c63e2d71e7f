package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.degradation.ShopMix;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.refusal.rules.SiteRules;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.InjectedFault;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.FaultKindNames;
import io.lifeboat.console.application.state.narration.LinkFormatter;
import io.lifeboat.console.application.state.narration.LogbookEvents;
import io.lifeboat.console.application.state.narration.SwitchFormatter;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Describes what a command does, without its effect on the quorum. */
final class PreviewFormatter {
  private static final KeysByName<MessageAction> MESSAGE_ACTIONS =
      KeysByName.of(MessageAction.class, CommandMsg.class, "preview-act-*");

  private PreviewFormatter() {}

  /** One or two sentences for commands that do the same to different nodes. */
  static Text describe(List<Command> alike, ConsoleState state) {
    Command first = alike.getFirst();
    Description description = CommandType.of(first).description();
    List<NodeId> nodes =
        description.targets().isNode()
            ? alike.stream().map(command -> Arguments.of(command).node()).toList()
            : List.of();
    Text what =
        switch (first) {
          case OperatorCommand c -> describeOperatorCommand(c, nodes, state);
          case NemesisCommand c -> describeNemesisCommand(c, nodes, state);
          case SwitchCommand.SetSwitch c -> Text.of(SwitchFormatter.effect(c.name(), c.on()));
          case SwitchCommand c -> DegradationPreview.of(c, state);
          case ClockCommand c -> plain(c, nodes, state);
          case LogbookCommand c -> LogbookEvents.summarize(c);
        };
    return description.requires(Precondition.INTACT_MAJORITY)
        ? joinSentences(what, DamagePreview.describeIntactCopies(nodes, state))
        : what;
  }

  /** The preview that needs nothing but the values that the command supplies. */
  private static Text plain(Command command, List<NodeId> nodes, ConsoleState state) {
    CommandType kind = CommandType.of(command);
    List<Object> values = CommandText.format(command.previewed(state.members().all()));
    Text text = new Text(CommandKey.PREVIEW.of(kind.word()), values);
    if (kind.description().targets() != Targets.NODES) {
      return text;
    }
    return CommandText.withNodes(
        text, kind.description().isFault() ? nodeNames(nodes, state) : Wording.of(nodes));
  }

  private static Text describeOperatorCommand(
      OperatorCommand command, List<NodeId> nodes, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.StartWithFlags c ->
          c.flags().isEmpty()
              ? Text.of(CommandMsg.PREVIEW_START, c.node())
              : Text.of(CommandMsg.PREVIEW_START_WITH_FLAGS, c.node(), String.join(" ", c.flags()));
      case OperatorCommand.StopNode _ ->
          withLeader(
              Text.of(CommandMsg.PREVIEW_STOP, nodeNames(nodes, state)),
              CommandMsg.PREVIEW_HANDS_OVER,
              nodes,
              state);
      case OperatorCommand.RestartNode c ->
          withLeader(
              Text.of(
                  CommandMsg.PREVIEW_RESTART,
                  nodeNames(nodes, state),
                  Duration.ofMillis(c.pauseMs())),
              CommandMsg.PREVIEW_HANDS_OVER,
              nodes,
              state);
      case OperatorCommand.RollingRestart _ ->
          Text.of(CommandMsg.PREVIEW_ROLLING_RESTART, Wording.of(state.topology().running()));
      case OperatorCommand.AddNode c ->
          withDeadMembers(
              withSite(
                  Text.of(CommandMsg.PREVIEW_ADD_NODE, Wording.of(c.node())),
                  c.site(),
                  new SiteRules(state.cluster()).usualSite(c.node(), null)),
              state);
      case OperatorCommand.RemoveNode c ->
          withLeader(
              Text.of(CommandMsg.PREVIEW_REMOVE_NODE, c.node()),
              CommandMsg.PREVIEW_LEADER_LEAVES,
              nodes,
              state);
      case OperatorCommand.ReplaceNode c ->
          withLeader(
              withDeadMembers(
                  withSite(
                      Text.of(CommandMsg.PREVIEW_REPLACE_NODE, c.node(), Wording.of(c.with())),
                      c.site(),
                      new SiteRules(state.cluster()).usualSite(c.with(), c.node())),
                  state),
              CommandMsg.PREVIEW_LEADER_LEAVES,
              nodes,
              state);
      case OperatorCommand.RecoverQuorum c ->
          new SiteRules(state.cluster())
              .unfencedFor(c.node()).stream()
                  .map(site -> Text.of(SiteMsg.NOT_FENCED, site.name()))
                  .reduce(SurvivorPreview.of(c.node(), state), Wording::joinSentences);
      case OperatorCommand.TransferLeadership c -> describeTransfer(c.node(), state);
      case OperatorCommand.SetWorkload(WorkloadSettings to) ->
          to.enabled()
              ? Text.of(CommandMsg.PREVIEW_WORKLOAD_ON, to.operationsPerSecond(), to.writePercent())
              : Text.of(CommandMsg.PREVIEW_WORKLOAD_OFF);
      case OperatorCommand.RestoreBackup c when c.replacesData() ->
          state.work().workers().isEmpty()
              ? RestorePreview.of(c.name(), state)
              : Wording.joinSentences(
                  RestorePreview.of(c.name(), state), Text.of(WorkerMsg.RESTORE_SETS_BACK));
      default -> plain(command, nodes, state);
    };
  }

  static Text describeNemesisCommand(
      NemesisCommand command, List<NodeId> nodes, ConsoleState state) {
    Topology topology = state.topology();
    return switch (command) {
      case NemesisCommand.UnfreezeNode _ when state.ledger().hidden() ->
          Text.of(CommandMsg.PREVIEW_UNFREEZE_UNSEEN, Wording.of(nodes));
      case NemesisCommand.RejoinNode _ when state.ledger().hidden() ->
          Text.of(CommandMsg.PREVIEW_REJOIN_UNSEEN, Wording.of(nodes));
      case NemesisCommand.OnLinks c ->
          withConsequence(
              plain(c, nodes, state),
              LinkPreview.consequence(c.links(), c.kinds(), c.effect(), state));
      case NemesisCommand.CatchMessage c ->
          Text.of(
              switch (c.action()) {
                case DROP -> CommandMsg.PREVIEW_CATCH_DROP;
                case HOLD, RELEASE -> CommandMsg.PREVIEW_CATCH_HOLD;
                case DUPLICATE -> CommandMsg.PREVIEW_CATCH_DUPLICATE;
              },
              Wording.of(c.kind()),
              Wording.of(c.from()),
              Wording.of(c.to()));
      case NemesisCommand.LoseSite c ->
          withConsequence(
              plain(c, nodes, state),
              clientsIn(c.site(), state)
                  .flatMap(site ->
                      state
                          .system()
                          .withStatus(site, Site.Status.LOST)
                          .siteOf(NodeId.CLIENT)
                          .filter(Site::isUp))
                  .map(next -> Text.of(SiteMsg.CLIENTS_MOVE, next.name()))
                  .orElse(null));
      case NemesisCommand.CutSite c ->
          withConsequence(
              plain(c, nodes, state),
              clientsIn(c.site(), state).map(_ -> Text.of(SiteMsg.CLIENTS_STAY)).orElse(null));
      case NemesisCommand.ActOnMessage c -> describeMessageAction(c, state);
      case NemesisCommand.ForceElection c -> describeForcedElection(c.node(), state);
      case NemesisCommand.SplitVote _ -> describeSplitVote(topology, state.service().leader());
      case NemesisCommand.FlapLeader c ->
          Text.of(
              CommandMsg.PREVIEW_FLAP_LEADER,
              Duration.ofMillis(c.periodMs()),
              Duration.ofMillis(state.electionTimeoutMs()),
              Duration.ofMillis(2L * state.electionTimeoutMs()));
      case NemesisCommand.Overload c -> describeOverload(c, state);
      case NemesisCommand.LoadBurst c ->
          state.workload().enabled()
              ? Text.of(
                  CommandMsg.PREVIEW_LOAD_BURST,
                  c.operationsPerSecond(),
                  state.workload().operationsPerSecond())
              : Text.of(CommandMsg.PREVIEW_BURST_ALONE, c.operationsPerSecond());
      case NemesisCommand.HotKey c ->
          Text.of(CommandMsg.PREVIEW_HOT_KEY, c.percent(), state.workload().keys());
      case NemesisCommand.DamageFiles c -> DamagePreview.describeDamage(c, state);
      case NemesisCommand.ChangeState c when c.initial() != null ->
          new Text(CommandMsg.PREVIEW_CHANGE_KEY, CommandText.arguments(c));
      case NemesisCommand.RevertFault c -> describeRevert(c.fault(), state);
      case NemesisCommand.HealAll _ -> Text.of(CommandMsg.PREVIEW_HEAL_ALL, state.faults().size());
      default -> plain(command, nodes, state);
    };
  }

  private static Optional<Site> clientsIn(String name, ConsoleState state) {
    return state.system().findSite(name).filter(site -> state.system().isIn(NodeId.CLIENT, site));
  }

  private static Text withSite(Text what, @Nullable String named, Optional<Site> usual) {
    return usual
        .map(site ->
            joinSentences(what, Text.of(SiteMsg.JOINS_IN, named == null ? site.name() : named)))
        .orElse(what);
  }

  /** The names of the nodes, with the leader marked. */
  private static Object nodeNames(List<NodeId> nodes, ConsoleState state) {
    NodeId leader = state.service().leader();
    CommandMsg key =
        nodes.size() == 1 ? CommandMsg.PREVIEW_LEADER : CommandMsg.PREVIEW_LEADER_AMONG;
    return nodes.stream()
        .sorted()
        .map(node -> node.equals(leader) ? Text.of(key, node) : node)
        .toList();
  }

  private static Text withLeader(
      Text what, CommandMsg ofLeader, List<NodeId> nodes, ConsoleState state) {
    NodeId leader = state.service().leader();
    return leader != null && nodes.contains(leader)
        ? joinSentences(what, Text.of(ofLeader, leader))
        : what;
  }

  /** Warns that a new voter may raise the quorum while a dead one still counts. */
  private static Text withDeadMembers(Text what, ConsoleState state) {
    Topology topology = state.topology();
    NodeId leader = state.service().leader();
    Set<NodeId> available = leader == null ? topology.running() : topology.reachableFrom(leader);
    List<NodeId> dead =
        topology.voters().stream().filter(node -> !available.contains(node)).toList();
    if (dead.isEmpty()) {
      return what;
    }
    int raised = Quorum.of(topology.voters().size() + 1);
    Text warning =
        raised > topology.quorum()
            ? Text.of(
                CommandMsg.PREVIEW_ADD_RAISES_QUORUM, Wording.of(dead), topology.quorum(), raised)
            : Text.of(CommandMsg.PREVIEW_ADD_WITH_ABSENT, Wording.of(dead));
    return withConsequence(joinSentences(what, warning), EngineAdapters.of(state).refusalToAdd());
  }

  private static Text withConsequence(Text what, @Nullable Text consequence) {
    return consequence == null ? what : joinSentences(what, consequence);
  }

  private static Text describeTransfer(NodeId to, ConsoleState state) {
    NodeId leader = state.service().leader();
    return leader == null
        ? Text.of(FactsMsg.CANNOT_NO_LEADER)
        : Text.of(CommandMsg.PREVIEW_TRANSFER_LEADERSHIP, leader, to);
  }

  private static Text describeMessageAction(
      NemesisCommand.ActOnMessage command, ConsoleState state) {

    String id = Long.toString(command.message());
    Object named =
        state
            .links()
            .message(command.message())
            .<Object>map(
                message -> Text.of(CommandMsg.PREVIEW_MESSAGE, id, LinkFormatter.of(message)))
            .orElse(id);
    return MESSAGE_ACTIONS.text(command.action(), named);
  }

  private static Text describeSplitVote(Topology topology, @Nullable NodeId leader) {
    return leader == null
        ? Text.of(CommandMsg.PREVIEW_SPLIT_VOTE_LEADERLESS, topology.quorum())
        : LinkShapes.splitVoteGroups(topology.voters(), leader).stream()
            .<Object>map(Wording::of)
            .reduce((said, next) -> Text.of(CommandMsg.PREVIEW_VOTE_GROUPS, said, next))
            .map(groups -> Text.of(CommandMsg.PREVIEW_SPLIT_VOTE, groups, topology.quorum()))
            .orElseThrow();
  }

  /**
   * Describes which node becomes a candidate, whether it can win according to the last reports, and
   * which leader it would depose.
   */
  private static Text describeForcedElection(NodeId node, ConsoleState state) {
    Text what = Text.of(CommandMsg.PREVIEW_FORCE_ELECTION, node);
    Set<NodeId> voters = state.topology().voters();
    long last = state.node(node).map(observed -> observed.lastLogIndex()).orElse(0L);
    long ahead =
        state.nodes().stream()
            .filter(other -> voters.contains(other.node()) && other.lastLogIndex() > last)
            .count();
    if (ahead > voters.size() - state.topology().quorum()) {
      what = joinSentences(what, Text.of(CommandMsg.PREVIEW_BEHIND, node, last));
      if (state.run().algorithm() == Algorithm.RAFT) {
        return what;
      }
    }
    NodeId leader = state.service().leader();
    return leader == null || leader.equals(node)
        ? what
        : joinSentences(what, Text.of(CommandMsg.PREVIEW_DEPOSES, leader));
  }

  private static Text describeRevert(String fault, ConsoleState state) {
    return state.faults().stream()
        .filter(active -> active.id().equals(fault))
        .findFirst()
        .map(PreviewFormatter::describeRevert)
        .orElseGet(() -> Text.of(CommandMsg.PREVIEW_REVERT, fault));
  }

  private static Text describeRevert(InjectedFault fault) {
    return Text.of(
        CommandMsg.PREVIEW_REVERT_OF, FaultKindNames.noun(fault.kind(), fault.targets()));
  }

  private static Text describeOverload(NemesisCommand.Overload load, ConsoleState state) {
    int capacity = NemesisCommand.Overload.CAPACITY;
    Text limit =
        state.workload().classes().shop() || load.searchPercent() != null
            ? Text.of(
                CommandMsg.PREVIEW_SHOP_OVERLOAD,
                capacity,
                ShopMix.ofOverload(load.searchPercent()).rateFor(load.requestsPerSecond()),
                ShopRequest.SEARCH.cost())
            : Text.of(CommandMsg.PREVIEW_OVERLOAD, capacity, load.requestsPerSecond());
    return switch (load.retries()) {
      case null -> limit;
      case NONE -> joinSentences(limit, Text.of(CommandMsg.IMPATIENT_NONE));
      case EAGER -> joinSentences(limit, Text.of(CommandMsg.IMPATIENT_EAGER));
      case BUDGET -> joinSentences(limit, Text.of(CommandMsg.IMPATIENT_BUDGET));
    };
  }
}
