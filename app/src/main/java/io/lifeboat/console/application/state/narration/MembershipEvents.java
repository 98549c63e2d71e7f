package io.lifeboat.console.application.state.narration;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.console.application.state.ClusterEvent.Category;
import io.lifeboat.console.application.state.ClusterEvent.Severity;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes changes of the configuration, and results of reading logs. */
final class MembershipEvents {
  private MembershipEvents() {}

  /** Each node applies a configuration separately, but several nodes are reported on one line. */
  static @Nullable EventText configurationChanged(
      NarrationContext context, Fact.ConfigurationChanged f) {
    MemberConfiguration own = context.before().members().reported().get(f.node());
    if (own != null && own.index() > f.index()) {
      return EventText.of(
          Category.STATE,
          Severity.NOTICE,
          Text.of(FactsMsg.MEMBERS_ROLLED_BACK, f.node(), own.index()),
          Text.of(FactsMsg.MEMBERS_ROLLED_BACK_WHY),
          Set.of(f.node()));
    }
    MemberConfiguration now = new MemberConfiguration(f.index(), f.members());
    // A node that restarts reports the configuration that it already had.
    if (now.equals(own) || isReplayedChange(context.before().members(), own, f)) {
      return null;
    }
    FactGroup group =
        context
            .group(FactGroup.Key.of(FactGroup.Kind.CONFIGURED, f.index(), f.term(), f.members()))
            .with(f.node());
    List<NodeId> takers = group.sortedNodes();
    if (f.index() == 0) {
      return event(
          group,
          Severity.NORMAL,
          title(FactsMsg.CONFIGURATION_FIRST, takers, members(now), f),
          Text.of(
              FactsMsg.CONFIGURATION_FIRST_WHY,
              Quorum.of(now.voters().size()),
              now.voters().size()));
    }
    MemberConfiguration was = previousConfiguration(context, f);
    List<Text> changes = changes(was, now);
    Text title =
        changes.isEmpty()
            ? title(FactsMsg.CONFIGURATION_CHANGED, takers, members(now), f)
            : title(FactsMsg.MEMBERS_CHANGED, takers, changes, f);
    Membership.Change change = context.before().members().change();
    return event(group, Severity.NOTICE, title, explainChange(was, now))
        .withCauses(
            context
                .commandAsCause()
                .withCommand(change == null ? null : change.command())
                .withLast(Fact.ConfigurationChanged.class, c -> c.index() < f.index()));
  }

  /** A node that joins starts with its contacts, and then reads all earlier changes in the log. */
  private static boolean isReplayedChange(
      Membership members, @Nullable MemberConfiguration own, Fact.ConfigurationChanged f) {
    boolean joins = own == null || !own.contains(f.node());
    boolean named = f.members().stream().anyMatch(member -> member.node().equals(f.node()));
    return joins && (!named || f.index() < members.committed().index());
  }

  /** The previous configuration: the node's own, or else the cluster's. */
  private static MemberConfiguration previousConfiguration(
      NarrationContext context, Fact.ConfigurationChanged f) {
    MemberConfiguration own = context.before().members().reported().get(f.node());
    if (own != null && !own.contains(f.node())) {
      List<Member> others =
          f.members().stream().filter(each -> !each.node().equals(f.node())).toList();
      return new MemberConfiguration(own.index(), others);
    }
    MemberConfiguration current = context.before().members().current();
    return own != null && own.index() < f.index()
        ? own
        : current.index() < f.index() ? current : context.before().members().committed();
  }

  private static Text title(
      FactsMsg key, List<NodeId> takers, Object what, Fact.ConfigurationChanged f) {
    return Text.of(key, Wording.of(takers), what, f.index(), takers.size());
  }

  private static List<Text> members(MemberConfiguration configuration) {
    return configuration.members().stream().map(Wording::of).toList();
  }

  private static Text explainChange(MemberConfiguration was, MemberConfiguration now) {
    Text before =
        Text.of(FactsMsg.MEMBERS_BEFORE, Quorum.of(was.voters().size()), was.voters().size());
    if (!now.learners().isEmpty()) {
      before = joinSentences(Text.of(FactsMsg.MEMBERS_NO_VOTE), before);
    }
    return Text.of(
        FactsMsg.CONFIGURATION_CHANGED_WHY,
        Quorum.of(now.voters().size()),
        now.voters().size(),
        before);
  }

  private static List<Text> changes(MemberConfiguration was, MemberConfiguration now) {
    List<Text> changes = new ArrayList<>();
    for (Member member : now.members()) {
      MemberType type = was.typeOf(member.node()).orElse(null);
      if (type == null) {
        changes.add(describeJoin(member));
      } else if (type != member.type()) {
        changes.add(
            Text.of(
                member.type() == MemberType.VOTER
                    ? FactsMsg.MEMBER_VOTES
                    : FactsMsg.MEMBER_VOTES_NO_MORE,
                member.node()));
      }
    }
    for (Member member : was.members()) {
      if (!now.contains(member.node())) {
        changes.add(Text.of(FactsMsg.MEMBER_LEAVES, member.node()));
      }
    }
    return changes;
  }

  private static Text describeJoin(Member member) {
    return Text.of(
        switch (member.type()) {
          case VOTER -> FactsMsg.MEMBER_VOTES;
          case PROMOTABLE -> FactsMsg.MEMBER_JOINS;
          case PASSIVE -> FactsMsg.MEMBER_JOINS_PASSIVE;
        },
        member.node());
  }

  private static EventText event(FactGroup group, Severity severity, Text title, Text reason) {
    return EventText.of(Category.STATE, severity, title, reason, new TreeSet<>(group.nodes()))
        .withGroup(group);
  }

  /**
   * Null for a member that a quorum recovery has retired, and for a new node that was refused,
   * because other events cover them.
   */
  static @Nullable EventText removed(NarrationContext context, Fact.NodeRemoved f) {
    if (context.before().members().isAdding(f.node())
        || context
            .before()
            .node(f.node())
            .filter(was -> was.status() == NodeStatus.REMOVED)
            .isPresent()) {
      return null;
    }
    return EventText.process(
            f.node(),
            Severity.NOTICE,
            Text.of(FactsMsg.NODE_REMOVED, f.node()),
            Text.of(FactsMsg.NODE_REMOVED_WHY))
        .withCauses(context.commandAsCause().withLast(Fact.ConfigurationChanged.class));
  }

  // Logs

  static EventText compacted(NarrationContext context, Fact.LogCompacted f) {
    return EventText.of(
            Category.STATE,
            Severity.NORMAL,
            Text.of(FactsMsg.LOG_COMPACTED, f.node(), f.firstIndex()),
            Text.of(FactsMsg.LOG_COMPACTED_WHY, f.node(), f.firstIndex(), f.snapshotIndex()),
            Set.of(f.node()))
        .withCauses(context.commandAsCause());
  }

  static EventText logRead(NarrationContext context, Fact.LogEntries f) {
    Text title =
        f.entries().isEmpty()
            ? Text.of(FactsMsg.LOG_READ_NONE, f.node())
            : Text.of(
                FactsMsg.LOG_READ,
                f.node(),
                f.entries().getFirst().index(),
                f.entries().getLast().index());
    return EventText.of(
            Category.STATE,
            Severity.NORMAL,
            title,
            Text.of(FactsMsg.LOG_READ_WHY),
            Set.of(f.node()))
        .withCauses(context.commandAsCause());
  }
}
