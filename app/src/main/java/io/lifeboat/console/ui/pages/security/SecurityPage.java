package io.lifeboat.console.ui.pages.security;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentRows;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.deployment.DeploymentPanel;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** The Security page: each node's certificate, and the faults that make others refuse it. */
public final class SecurityPage extends DeploymentPanel {
  public static final String ID = "security";

  private static final List<MessageKey> COLUMNS =
      List.of(
          DeploymentMsg.FINGERPRINT,
          DeploymentMsg.EXPIRES,
          DeploymentMsg.CLOCK,
          DeploymentMsg.CONNECTIONS);
  private static final String EXPIRE_ALL = "expire-all";
  private static final Command ENCRYPT = new SwitchCommand.SetTolerance(ToleranceLevel.HIGH);
  private static final SwitchCommand.SetTolerance DECRYPT =
      new SwitchCommand.SetTolerance(ToleranceLevel.MEDIUM);

  private SecurityPage(ViewContext context) {
    super(context, ID, MaterialDesignS.SHIELD_LOCK_OUTLINE, COLUMNS);
  }

  public static Page page(ViewContext context) {
    Panel panel =
        Panel.of(ID, DeploymentMsg.SECURITY, () -> new SecurityPage(context), SecurityPage::show);
    return new Page(panel.withHelp(GlossaryMsg.ABOUT_SECURITY), MaterialDesignS.SHIELD_LOCK_OUTLINE)
        .withSideAndDock()
        .onlyWhile(state -> state.run().deployment().isSecure());
  }

  private void show(ConsoleState state) {
    if (!state.run().deployment().isSecure()) {
      Text refusal = context.actions().item("encrypt", ENCRYPT).refusal();
      showOffer(
          DeploymentMsg.NOT_SECURE,
          DeploymentMsg.SECURITY_TURN_ON,
          refusal == null ? Text.of(DeploymentMsg.SECURITY_TURN_ON_MEANS) : refusal,
          refusal == null);
      return;
    }
    Map<NodeId, Map<DeploymentMsg, Text>> rows = new LinkedHashMap<>();
    Stream.concat(state.members().all().stream().sorted(), Stream.of(NodeId.CLIENT))
        .forEach(owner -> rows.put(owner, DeploymentRows.identity(state, owner)));
    showNodes(
        Text.of(isAlwaysOn(state) ? DeploymentMsg.SECURE_BETWEEN_HOSTS : DeploymentMsg.SECURE),
        rows,
        Text.of(DeploymentMsg.ROLE_COURTESY, roleName()));
  }

  private static boolean isAlwaysOn(ConsoleState state) {
    return DECRYPT.level().usesTls(state.run().deployment().placement());
  }

  private DeploymentMsg roleName() {
    return switch (context.actions().role()) {
      case VIEWER -> DeploymentMsg.VIEWER;
      case OPERATOR -> DeploymentMsg.OPERATOR;
      case INSTRUCTOR -> DeploymentMsg.INSTRUCTOR;
    };
  }

  @Override
  protected void turnOn() {
    // This keeps the focus from moving to a button that changes certificates.
    requestFocus();
    context.actions().submit(ENCRYPT);
  }

  @Override
  protected List<ActionItem> actionsFor(NodeId node) {
    Actions actions = context.actions();
    ActionItem expire = actions.fault(NemesisCommand.ExpireCertificate.class, node);
    List<ActionItem> items =
        new ArrayList<>(
            List.of(
                actions.item("renew-certificates", new OperatorCommand.RenewCertificates()),
                expire,
                new ActionItem(
                    EXPIRE_ALL,
                    Text.of(DeploymentMsg.ACTION_EXPIRE_ALL),
                    expire.command(),
                    expire.refusal(),
                    Text.of(
                        DeploymentMsg.PREVIEW_EXPIRE_ALL,
                        NemesisCommand.ExpireCertificate.USUAL_SECONDS)),
                actions.fault(NemesisCommand.ReplaceKey.class, node),
                actions.fault(NemesisCommand.SkewClock.class, node),
                actions.fault(NemesisCommand.Stranger.class, node)));
    if (!isAlwaysOn(context.display().latest())) {
      ActionItem decrypt = actions.item("turn-off-encryption", DECRYPT);
      items.add(
          new ActionItem(
              decrypt.id(),
              Text.of(DeploymentMsg.SECURITY_TURN_OFF),
              decrypt.command(),
              decrypt.refusal(),
              Wording.joinSentences(
                  Text.of(DeploymentMsg.SECURITY_TURN_OFF_MEANS), decrypt.preview())));
    }
    return items;
  }

  @Override
  protected void run(ActionItem action) {
    if (action.id().equals(EXPIRE_ALL)) {
      context
          .display()
          .latest()
          .members()
          .all()
          .forEach(node ->
              super.run(context.actions().fault(NemesisCommand.ExpireCertificate.class, node)));
    } else {
      super.run(action);
    }
  }
}
