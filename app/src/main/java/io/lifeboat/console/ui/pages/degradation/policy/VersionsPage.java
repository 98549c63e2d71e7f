package io.lifeboat.console.ui.pages.degradation.policy;

import io.lifeboat.console.application.policy.ActivationController;
import io.lifeboat.console.application.policy.LineDiff;
import io.lifeboat.console.application.policy.LineDiff.Change;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.policy.PolicyEditor;
import io.lifeboat.console.application.policy.PolicyHistory;
import io.lifeboat.console.application.policy.PolicyVersion;
import io.lifeboat.console.application.policy.PolicyVersions;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.time.format.FormatStyle;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.cell.TextFieldListCell;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/**
 * Lists the versions that were active, and shows how the selected one differs from the text in the
 * editor.
 */
final class VersionsPage extends VBox {
  private final PolicyEditor editor;
  private final PolicyVersions versions;
  private final ActivationController activation;
  private final I18n i18n;
  private final Runnable onEdit;
  private final Label problem = Labels.wrapping("versions-problem");
  private final Label empty = Labels.wrapping("empty-words");
  private final ListView<PolicyVersion> list = new ListView<>();
  private final ToggleButton differences = new ToggleButton();
  private final ToggleButton text = new ToggleButton();
  private final ActionButton edit = new ActionButton("version-edit", this::edit);
  private final ActionButton rollBack = new ActionButton("version-roll-back", this::rollBack);
  private final Label summary = Labels.wrapping();
  private final DiffView diffView;
  private final FlowPane tools;
  private boolean isUpdating;

  VersionsPage(PolicyController policies, I18n i18n, Runnable onEdit) {
    this.editor = policies.editor();
    this.versions = policies.versions();
    this.activation = policies.activation();
    this.i18n = i18n;
    this.onEdit = onEdit;
    getStyleClass().add("policy-page");
    diffView = new DiffView(i18n);
    problem.setId("versions-problem");
    empty.setId("versions-empty");
    summary.setId("version-summary");
    list.setId("versions");
    list.getStyleClass().add("version-list");
    list.accessibleTextProperty().bind(i18n.bind(PolicyMsg.VERSIONS_LIST));
    list.setCellFactory(TextFieldListCell.forListView(Converters.of(this::describe)));
    list.getSelectionModel()
        .selectedItemProperty()
        .addListener((o, was, is) -> {
          if (!isUpdating) {
            versions.select(is);
          }
        });
    Buttons.withText(differences, "version-differences", i18n.bind(PolicyMsg.VERSION_DIFFERENCES));
    differences.setSelected(true);
    Buttons.withText(text, "version-text", i18n.bind(PolicyMsg.VERSION_TEXT));
    SegmentedButton which = new SegmentedButton(differences, text);
    which.getStyleClass().add("pages");
    differences.setOnAction(e -> select(differences));
    text.setOnAction(e -> select(text));
    tools = new FlowPane(6, 6, which, edit);
    if (activation.isPossible()) {
      tools.getChildren().add(rollBack);
    }
    VBox.setVgrow(diffView, Priority.ALWAYS);
    getChildren().addAll(problem, empty, list, tools, summary, diffView);
  }

  /** One of the two buttons is always selected. */
  private void select(ToggleButton to) {
    to.setSelected(true);
    show();
  }

  private void edit() {
    PolicyVersion chosen = versions.selected();
    if (chosen != null) {
      editor.open(chosen.draft(), null);
      onEdit.run();
    }
  }

  private void rollBack() {
    PolicyVersion chosen = versions.selected();
    if (chosen != null) {
      activation.open(chosen.draft());
    }
  }

  void show() {
    isUpdating = true;
    if (!list.getItems().equals(versions.versions())) {
      list.getItems().setAll(versions.versions());
      list.getSelectionModel().select(versions.selected());
    }
    list.refresh();
    isUpdating = false;
    Labels.showOrHide(problem, i18n, versions.problem());
    boolean none = versions.versions().isEmpty();
    empty.setText(
        versions.isLoaded()
            ? i18n.text(PolicyMsg.VERSIONS_NONE, PolicyHistory.MAX_VERSIONS)
            : i18n.text(PolicyMsg.VERSIONS_READING));
    Labels.setShown(empty, none);
    Labels.setShown(list, !none);
    Labels.setShown(tools, !none);
    Labels.setShown(summary, !none);
    PolicyVersion chosen = versions.selected();
    Labels.setShown(diffView, chosen != null);
    edit.show(
        i18n,
        PolicyMsg.VERSION_TO_EDITOR,
        chosen == null ? PolicyMsg.VERSION_CHOOSE : PolicyMsg.VERSION_TO_EDITOR_LINE,
        chosen != null);
    rollBack.show(
        i18n,
        PolicyMsg.VERSION_ROLL_BACK,
        chosen == null ? PolicyMsg.VERSION_CHOOSE : PolicyMsg.VERSION_ROLL_BACK_LINE,
        chosen != null);
    if (chosen == null) {
      summary.setText(i18n.text(PolicyMsg.VERSION_CHOOSE));
    } else {
      show(chosen);
    }
  }

  private void show(PolicyVersion chosen) {
    String kept = chosen.draft().text();
    List<LineDiff.Line> compared = LineDiff.of(kept, editor.draft().text());
    summary.setText(
        LineDiff.isChanged(compared)
            ? i18n.text(
                PolicyMsg.VERSION_SUMMARY,
                count(compared, Change.REMOVED),
                count(compared, Change.ADDED))
            : i18n.text(PolicyMsg.VERSION_SAME));
    diffView.show(differences.isSelected() ? compared : LineDiff.of(kept, kept));
  }

  private static long count(List<LineDiff.Line> compared, Change change) {
    return compared.stream().filter(line -> line.change() == change).count();
  }

  private String describe(PolicyVersion version) {
    String at = i18n.dateTime(version.at(), FormatStyle.MEDIUM);
    String name = version.draft().fileName();
    Text line = Text.of(PolicyMsg.VERSION_LINE, name, version.shortHash(), at, version.by());
    return i18n.text(versions.isActive(version) ? Text.of(PolicyMsg.VERSION_ACTIVE, line) : line);
  }
}
