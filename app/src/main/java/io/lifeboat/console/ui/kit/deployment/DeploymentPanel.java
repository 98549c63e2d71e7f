package io.lifeboat.console.ui.kit.deployment;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LockNotice;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;

/**
 * A summary, buttons for the selected node, and a table of all nodes. While the cluster does not
 * use the subject, an offer to turn it on takes their place.
 */
public abstract class DeploymentPanel extends ScrollPane {
  protected final ViewContext context;
  private final ActionGrid grid;
  private final Label summary = Labels.wrapping("deployment-summary");
  private final Label note = Labels.wrapping("muted");
  private final NodeTable table;
  private final VBox body;
  private final FeatureOffer offer;

  // The buttons call the subclass only when the panel is shown.
  @SuppressWarnings("this-escape")
  protected DeploymentPanel(ViewContext context, String id, Ikon icon, List<MessageKey> columns) {
    this.context = context;
    Label preview = Labels.wrapping("deployment-preview");
    table = new NodeTable(context.display(), context.i18n(), columns);
    grid = new ActionGrid(context.i18n(), preview, this::actionsForSelectedNode, this::run);
    offer = new FeatureOffer(id, icon, this::turnOn);
    setId(id);
    summary.setId(id + "-summary");
    body = new VBox(10, summary, grid, new LockNotice(id, context), preview, table, note);
    body.getStyleClass().add("deployment");
    getStyleClass().add("detection-scroll");
    setFitToWidth(true);
  }

  protected abstract List<ActionItem> actionsFor(NodeId node);

  protected abstract void turnOn();

  protected void run(ActionItem action) {
    context.actions().submit(action.command());
  }

  private List<ActionItem> actionsForSelectedNode() {
    return actionsFor(Objects.requireNonNullElse(context.display().selected(), NodeId.of(1)));
  }

  /**
   * Shows the offer.
   *
   * @param consequence what the button does, or why it cannot
   */
  protected final void showOffer(
      MessageKey subject, MessageKey action, Text consequence, boolean isPossible) {
    I18n i18n = context.i18n();
    setContent(offer);
    setFitToHeight(true);
    offer.show(i18n.text(subject), i18n.text(action), i18n.text(consequence), isPossible);
  }

  protected final void showNodes(
      Text heading, Map<NodeId, Map<DeploymentMsg, Text>> rows, @Nullable Text footnote) {
    setContent(body);
    setFitToHeight(false);
    summary.setText(context.i18n().text(heading));
    Labels.showOrHide(note, context.i18n(), footnote);
    table.show(rows);
    grid.show();
  }
}
