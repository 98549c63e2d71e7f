package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TargetRole;
import io.lifeboat.console.application.command.RoleTargets;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Endpoints;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Selects targets by name or role. The buttons show the nodes that currently match. */
final class TargetPart extends FormPart {
  private static final List<TargetRole> ROLES =
      List.of(
          TargetRole.LEADER,
          TargetRole.ONE,
          TargetRole.FOLLOWERS,
          TargetRole.MINORITY,
          TargetRole.MAJORITY,
          TargetRole.ALL);
  private static final Set<TargetRole> SINGLE = Set.of(TargetRole.LEADER, TargetRole.ONE);

  private final Choice<Optional<TargetRole>> role;
  private final EndpointToggles nodes;
  private FaultForm form = FaultForm.of(NemesisCommand.KillNode.class);
  private Set<NodeId> chosen = Set.of();
  private long seed;

  TargetPart(I18n i18n, Editor editor) {
    super(i18n, editor);
    role =
        new Choice<>(
            "target-role", NemesisMsg.FIELD_TARGETS, i18n, TargetPart::name, this::selectByRole);
    nodes = new EndpointToggles("target", NemesisMsg.FIELD_TARGETS, i18n, this::onNodeToggled);
    getChildren().addAll(row(NemesisMsg.FIELD_TARGETS, role), nodes);
  }

  private static Text name(Optional<TargetRole> role) {
    return role.map(RoleTargets::name).orElseGet(() -> Text.of(NemesisMsg.ROLE_NAMED));
  }

  @Override
  boolean appliesTo(FaultType type) {
    return type.targets().isNode();
  }

  @Override
  void show(FaultForm now, ConsoleState state) {
    form = now;
    chosen = new TreeSet<>(now.targets().resolve(state, now.type()).nodes());
    if (isSingleTarget() && chosen.size() > 1) {
      chosen = Set.of(chosen.iterator().next());
    }
    List<Optional<TargetRole>> offered = new ArrayList<>();
    offered.add(Optional.empty());
    for (TargetRole each : ROLES) {
      if (!isSingleTarget() || SINGLE.contains(each)) {
        offered.add(Optional.of(each));
      }
    }
    role.show(offered, Optional.ofNullable(now.targets().role()));
    nodes.show(Endpoints.nodes(state), chosen);
  }

  private boolean isSingleTarget() {
    return form.type().targets() == Targets.NODE;
  }

  private void selectByRole(Optional<TargetRole> wanted) {
    editor.change(f ->
        f.withTargets(
            wanted
                .map(each -> TargetChoice.of(each, seed++))
                .orElseGet(() -> TargetChoice.named(chosen))));
  }

  /** Clicking a name switches to selection by name. */
  private void onNodeToggled(NodeId node, boolean in) {
    Set<NodeId> next = new HashSet<>(isSingleTarget() ? Set.of() : chosen);
    if (in) {
      next.add(node);
    } else {
      next.remove(node);
    }
    editor.change(f -> f.withTargets(TargetChoice.named(next)));
  }
}
