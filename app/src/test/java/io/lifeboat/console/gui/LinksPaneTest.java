package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.ActOnMessage;
import io.lifeboat.cluster.command.NemesisCommand.CatchMessage;
import io.lifeboat.cluster.command.NemesisCommand.DisturbLinks;
import io.lifeboat.cluster.command.NemesisCommand.HoldMessages;
import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Language;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The matrix of links, what is done to a selection, and the messages in flight. */
class LinksPaneTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);

  private ScriptedCluster cluster;

  @BeforeEach
  void openTheLinks() throws Exception {
    cluster = new ScriptedCluster(5, true);
    open(cluster, 1440, 900);
    awaitLeader(N1);
    await("the deck", () -> isThere("show-links"));
    click("show-links");
    await("the matrix", () -> isThere("cell-n1-n2"));
  }

  @Test
  void opensFromLinkOnRing() throws Exception {
    click("show-timeline");
    await("no matrix", () -> !isThere("link-matrix"));
    awaitFrames();
    Point2D middle = onFx(() -> centreOf("node-n1").midpoint(centreOf("node-n2")));

    clickAt(middle, MouseButton.PRIMARY);

    await(
        "both directions",
        () ->
            isThere("link-facts")
                && find("link-facts").lookup(".link-fact") instanceof Label fact
                && fact.getText().startsWith("2 directions"));
    assertThat(
            onFx(() -> find("cell-n2-n1").queryAccessibleAttribute(AccessibleAttribute.SELECTED)))
        .isEqualTo(true);
    assertThat(console().window().layout().selectedPanels())
        .containsEntry("centre", "cluster")
        .containsEntry("dock", "links");
    assertThat(console().window().layout().pageNames()).doesNotContainKey("links");
  }

  private Point2D centreOf(String id) {
    Bounds bounds = find(id).localToScreen(find(id).getLayoutBounds());
    return new Point2D(bounds.getCenterX(), bounds.getCenterY());
  }

  @Test
  void matrixOfFiveNodesNeedsNoSidewaysScrollingAt1280() throws Exception {
    size(1280, 640);
    cluster.submit(new IsolateNode(NodeId.of(4), 0));
    cluster.calm(4);
    await(
        "the cut",
        () -> find("cell-n4-n1").getAccessibleText().toLowerCase(Locale.ROOT).contains("cut"));
    for (Language language : Language.values()) {
      language(language);
      awaitFrames();
      shot("links-" + language + "-1280");
      assertThat(
              onFx(() ->
                  Clipping.shownIn(find("links"))
                      .filter(node ->
                          node instanceof ScrollBar bar
                              && bar.getOrientation() == Orientation.HORIZONTAL)
                      .toList()))
          .isEmpty();
    }
  }

  @Test
  void selectsCutsAndHealsCell() throws Exception {
    assertThat(isThere("flights-empty")).isTrue();
    click("cell-n1-n2");
    await("its name", () -> textOf("link-title").equals("n1 → n2"));
    click("link-cut");

    DisturbLinks cut = new DisturbLinks(Set.of(new Link(N1, N2)), Set.of(), LinkEffect.CUT, 0);
    await("the cut", () -> cluster.asked().contains(cut));
    await("the way back", () -> isThere("link-revert-f1"));
    shot("links-cut-en-light-1440x900");
    click("link-revert-f1");
    await("healed", () -> cluster.asked().contains(new RevertFault("f1")));
  }

  @Test
  void selectedRowPrefillsFaultForm() {
    click("matrix-from-n2");
    await("its row", () -> textOf("link-title").equals("links from n2"));
    click("link-set-up");

    await("the form", () -> isThere("picked-links"));
    await("its links", () -> textOf("inject").equals("Delay links from n2"));
  }

  @Test
  void arrowKeysMoveBetweenCells() throws Exception {
    onFx(() -> {
      find("link-matrix").requestFocus();
      return null;
    });
    press(KeyCode.RIGHT);
    press(KeyCode.DOWN);
    await("over the diagonal", () -> textOf("link-title").equals("n2 → n3"));
    press(KeyCode.SHIFT, KeyCode.RIGHT);
    await("two of them", () -> textOf("link-title").equals("links from n2"));
  }

  @Test
  void spaceTogglesCellInsteadOfFreezing() throws Exception {
    focus("link-matrix");
    press(KeyCode.SPACE);

    await("the cell", () -> textOf("link-title").equals("n1 → n2"));
    assertThat(onFx(() -> ((ToggleButton) find("freeze-display")).isSelected())).isFalse();
  }

  @Test
  void dockKeepsItsHeightAndScrollsToCursor() throws Exception {
    size(1280, 640);
    awaitFrames();
    Point2D tab = onFx(() -> centreOf("show-links"));
    focus("link-matrix");
    for (int i = 0; i < 4; i++) {
      press(KeyCode.DOWN);
    }
    awaitFrames();
    assertThat(onFx(() -> at("cell-client-n2", 0.5, 0.9).getY()))
        .isLessThan(
            onFx(() -> at("links", 0, 0).getY() + find("links").getLayoutBounds().getHeight()));

    click("show-timeline");
    awaitFrames();
    assertThat(onFx(() -> centreOf("show-links").getY())).isEqualTo(tab.getY());
  }

  @Test
  void faultIsAnIconThatItsTooltipNames() throws Exception {
    cluster.submit(new DisturbLinks(Set.of(new Link(N1, N2)), Set.of(), LinkEffect.CUT, 0));
    await("the icon", () -> find("cell-n1-n2").lookup(".ikonli-font-icon") != null);
    hover("cell-n1-n2");

    Tooltip tooltip =
        onFx(() -> (Tooltip) find("cell-n1-n2").getProperties().get(Tooltip.class.getName()));
    assertThat(onFx(tooltip::getText)).startsWith("n1 → n2, cut, ");
    assertThat(isThere("links-legend")).isFalse();
  }

  @Test
  void announcesCursorAndItsFaults() throws Exception {
    focus("link-matrix");
    press(KeyCode.RIGHT);
    assertThat(
            onFx(
                () -> find("link-matrix").queryAccessibleAttribute(AccessibleAttribute.FOCUS_ITEM)))
        .isSameAs(onFx(() -> find("cell-n1-n3")));

    cluster.submit(new IsolateNode(NodeId.of(3), 0));

    await("the cut", () -> find("link-matrix").getAccessibleText().startsWith("n1 → n3, cut"));
  }

  @Test
  void dropsAndReleasesHeldMessagesByKeyboard() throws Exception {
    cluster.submit(new HoldMessages(Set.of(new Link(N1, N2)), Set.of(MessageKind.APPEND), 0));
    long now = state().nowMicros();
    cluster.tell(
        new Fact.MessagesInFlight(
            2,
            List.of(
                new InFlightMessage(
                    7, N1, N2, MessageKind.APPEND, false, 1L, 340, now, null, List.of("f1")),
                new InFlightMessage(
                    8, N2, N1, MessageKind.VOTE, true, 2L, 60, now, now + 900_000, List.of()))));
    await("the messages", () -> isThere("message-7-drop"));
    reveal("flights-head");
    assertThat(textOf("flights-head")).isEqualTo("Messages in flight: 2");
    assertThat(find("message-7-hold").isDisabled()).isTrue();
    assertThat(find("message-8-duplicate").isDisabled()).isTrue();
    shot("links-flights-en-light-1440x900");
    click("message-7-drop");
    await("dropped", () -> cluster.asked().contains(new ActOnMessage(7, MessageAction.DROP)));

    onFx(() -> {
      find("flights").requestFocus();
      return null;
    });
    press(KeyCode.DOWN);
    press(KeyCode.END);
    press(KeyCode.ENTER);
    await("released", () -> cluster.asked().contains(new ActOnMessage(8, MessageAction.RELEASE)));
    press(KeyCode.BACK_SPACE);
    await("dropped", () -> cluster.asked().contains(new ActOnMessage(8, MessageAction.DROP)));
  }

  @Test
  void catchesNextMessageOnSelectedLink() throws Exception {
    click("cell-n2-n1");
    reveal("catch-duplicate");
    click("catch-duplicate");

    await("caught", () -> !cluster.asked().isEmpty());
    assertThat(cluster.asked())
        .containsExactly(new CatchMessage(N2, N1, MessageKind.APPEND, MessageAction.DUPLICATE, 0));
  }
}
