package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.state.ConsoleState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** A view of one sentence and one picture. Its details open below the picture, one at a time. */
@SuppressWarnings("this-escape") // the constructor calls only final methods
public class Sheet extends BorderPane implements Foldable {
  private final Label sentence = Labels.wrapping("kit-sentence");
  private final HBox head = Boxes.row("sheet-head", sentence);
  private final FlowPane openers = new FlowPane(6, 6);
  private final ToggleGroup open = new ToggleGroup();
  private final Card details = new Card();
  private final VBox body = Boxes.column("sheet-body", head, openers, details);
  private final ScrollPane scroll = LiveScrollPane.vertical(body, "sheet");
  private final List<Detail> all = new ArrayList<>();
  private Consumer<ConsoleState> painter = state -> {};
  private @Nullable ConsoleState shown;

  private record Detail(ToggleButton opener, Node view, Consumer<ConsoleState> paint) {}

  protected Sheet(String id) {
    setId(id);
    setMinSize(0, 0);
    sentence.setId(id + "-sentence");
    Boxes.stretched(sentence);
    setCenter(scroll);
    open.selectedToggleProperty().subscribe(chosen -> Labels.setShown(details, chosen != null));
  }

  /** Adds controls next to the sentence. */
  protected final void addTools(Region... tools) {
    for (Region tool : tools) {
      tool.setMinWidth(USE_PREF_SIZE);
      head.getChildren().add(tool);
    }
  }

  protected final void addPicture(Node... parts) {
    body.getChildren().addAll(1, List.of(parts));
  }

  /** Adds a detail that is drawn only while it is open, and returns the button that opens it. */
  protected final ToggleButton addDetail(
      String id, ObservableValue<String> name, Node view, Consumer<ConsoleState> paint) {
    ToggleButton opener = new ToggleButton("", new FontIcon(MaterialDesignC.CHEVRON_RIGHT));
    Buttons.withText(opener, "open-" + id, name);
    opener.getStyleClass().add("sheet-opener");
    opener.setToggleGroup(open);
    opener
        .selectedProperty()
        .subscribe(on -> {
          if (on) {
            details.getChildren().setAll(view);
            painter = paint;
            if (shown != null) {
              paint.accept(shown);
            }
          }
        });
    opener.setOnAction(e -> scrollToDetails());
    openers.getChildren().add(opener);
    all.add(new Detail(opener, view, paint));
    return opener;
  }

  @Override
  public final List<Part> parts() {
    List<Part> parts = new ArrayList<>();
    for (Detail detail : all) {
      ToggleButton opener = detail.opener;
      if (shown != null && opener.isVisible()) {
        detail.paint.accept(shown);
        Runnable reveal =
            () -> {
              if (!opener.isSelected()) {
                opener.fire();
              }
            };
        parts.add(new Part(opener.getText(), detail.view, reveal));
      }
    }
    return parts;
  }

  /** In a low window a detail would open out of sight. */
  protected final void scrollToDetails() {
    applyCss();
    layout();
    double hidden = body.prefHeight(body.getWidth()) - scroll.getViewportBounds().getHeight();
    scroll.setVvalue(hidden > 0 ? Math.min(1, openers.getLayoutY() / hidden) : 0);
  }

  protected final void showSentence(String text, boolean troubled) {
    sentence.setText(text);
    Labels.setTroubled(sentence, troubled);
  }

  protected final void showDetail(ConsoleState state) {
    shown = state;
    if (details.isVisible()) {
      painter.accept(state);
    }
  }
}
