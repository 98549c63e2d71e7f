package io.lifeboat.console.ui.side.faults;

import io.lifeboat.cluster.command.Description.Targets;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.LinkFormatter;
import io.lifeboat.console.application.text.NemesisMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.action.Endpoints;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.side.faults.FaultForm.Direction;
import java.util.List;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/**
 * Selects links, either between two sides or from the matrix. A partition always affects both
 * directions.
 */
final class SidesPart extends FormPart {
  private final EndpointToggles a;
  private final EndpointToggles b;
  private final HBox sideA;
  private final HBox sideB;
  private final HBox links;
  private final HBox with;
  private final EndpointToggles linksOf;
  private final EndpointToggles linksWith;
  private final Label allOthersNote;
  private final Choice<Direction> direction;
  private final HBox directionRow;
  private final Label picked = Labels.wrapping();
  private final HBox pickedRow;

  SidesPart(I18n i18n, Editor editor) {
    super(i18n, editor);
    a = new EndpointToggles("group-A", NemesisMsg.FIELD_SIDE_A, i18n, this::onSideAToggled);
    b = new EndpointToggles("group-B", NemesisMsg.FIELD_SIDE_B, i18n, this::onSideBToggled);
    linksOf =
        new EndpointToggles("links-of", NemesisMsg.FIELD_LINKS_OF, i18n, this::onSideAToggled);
    linksWith =
        new EndpointToggles("links-with", NemesisMsg.FIELD_LINKS_WITH, i18n, this::onSideBToggled);
    direction =
        new Choice<>(
            "direction",
            NemesisMsg.FIELD_DIRECTION,
            i18n,
            SidesPart::name,
            d -> editor.change(f -> f.withDirection(d)));
    allOthersNote = Labels.line(i18n.bind(NemesisMsg.WITH_ALL_OTHERS), "muted", "field-note");
    picked.setId("picked-links");
    Button clear =
        Buttons.of(
            "picked-clear",
            i18n.bind(NemesisMsg.PICKED_CLEAR),
            () -> editor.change(f -> f.withSelectedLinks(Set.of())),
            "small");
    clear.setMinWidth(Region.USE_PREF_SIZE);
    sideA = row(NemesisMsg.FIELD_SIDE_A, a);
    sideB = row(NemesisMsg.FIELD_SIDE_B, b);
    links = row(NemesisMsg.FIELD_LINKS_OF, linksOf);
    with = row(NemesisMsg.FIELD_LINKS_WITH, linksWith);
    directionRow = row(NemesisMsg.FIELD_DIRECTION, direction);
    pickedRow = row(NemesisMsg.FIELD_LINKS, picked, clear);
    HBox.setHgrow(clear, Priority.NEVER);
    getChildren().addAll(pickedRow, sideA, sideB, links, with, allOthersNote, directionRow);
  }

  private static Text name(Direction direction) {
    return Text.of(
        switch (direction) {
          case BOTH -> NemesisMsg.DIRECTION_BOTH;
          case THERE -> NemesisMsg.DIRECTION_FROM;
          case BACK -> NemesisMsg.DIRECTION_TO;
        });
  }

  private void onSideAToggled(NodeId endpoint, boolean in) {
    editor.change(f -> f.withEndpointInSideA(endpoint, in));
  }

  private void onSideBToggled(NodeId endpoint, boolean in) {
    editor.change(f -> f.withEndpointInSideB(endpoint, in));
  }

  @Override
  boolean appliesTo(FaultType type) {
    return type.targets() == Targets.GROUPS || type.targets() == Targets.LINKS;
  }

  @Override
  void show(FaultForm form, ConsoleState state) {
    boolean partition = form.type().targets() == Targets.GROUPS;
    boolean byHand = !partition && !form.picked().isEmpty();
    List<NodeId> all = Endpoints.all(state);
    Labels.setShown(sideA, partition);
    Labels.setShown(sideB, partition);
    Labels.setShown(links, !partition && !byHand);
    Labels.setShown(with, !partition && !byHand);
    Labels.setShown(directionRow, !partition && !byHand);
    Labels.setShown(pickedRow, byHand);
    // The note keeps its place, so that choosing a node moves no field.
    allOthersNote.setManaged(with.isVisible());
    allOthersNote.setVisible(with.isVisible() && form.sideB().isEmpty() && !form.sideA().isEmpty());
    if (partition) {
      a.show(all, form.sideA());
      b.show(all, form.sideB());
    } else if (byHand) {
      picked.setText(i18n.text(LinkFormatter.of(form.picked())));
    } else {
      linksOf.show(all, form.sideA());
      linksWith.show(all, form.sideB());
      direction.show(List.of(Direction.values()), form.direction());
    }
  }
}
