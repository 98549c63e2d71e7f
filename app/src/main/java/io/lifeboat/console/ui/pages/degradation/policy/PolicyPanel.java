package io.lifeboat.console.ui.pages.degradation.policy;

import static io.lifeboat.console.application.text.EnumNames.kebabCase;

import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Buttons;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.LiveScrollPane;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import org.controlsfx.control.SegmentedButton;

/**
 * The policy editor. It shows the source and one page side by side if both fit. The activation step
 * replaces both.
 */
public final class PolicyPanel extends BorderPane implements Foldable {
  private static final KeysByName<Page> PAGE_NAMES =
      KeysByName.of(Page.class, PolicyMsg.class, "page-*");

  /** The width at which a table fits next to eighty characters. */
  private static final double WIDE_EM = 74;

  private final PolicyController policies;
  private final EditorPage editor;
  private final DryRunPage dryRun;
  private final Node inForce;
  private final VersionsPage versions;
  private final ActivationStep step;
  private final Map<Page, ToggleButton> buttons = new EnumMap<>(Page.class);
  private final ScrollPane dryRunScroll;
  private final SplitPane both = new SplitPane();
  private final BorderPane right = new BorderPane();
  private final FlowPane head;
  private Page page = Page.TEXT;
  private double divider = 0.5;
  private boolean wide;
  private boolean stepOpen;

  public enum Page {
    TEXT,
    DRY_RUN,
    IN_FORCE,
    VERSIONS
  }

  /**
   * Creates the panel.
   *
   * @param inForce shows what the active policy does now
   */
  public PolicyPanel(
      PolicyController policies,
      I18n i18n,
      FilePicker picker,
      Node inForce,
      BooleanSupplier isShop) {
    this.inForce = inForce;
    this.policies = policies;
    setId("policies");
    getStyleClass().add("policies");
    setMinSize(280, 150);
    editor = new EditorPage(policies, i18n, picker);
    dryRun = new DryRunPage(policies, i18n, isShop);
    versions = new VersionsPage(policies, i18n, () -> openPage(Page.TEXT));
    step = new ActivationStep(policies.activation(), i18n, isShop);
    dryRunScroll = LiveScrollPane.fitted(dryRun, "policy-scroll");
    SegmentedButton pages = new SegmentedButton();
    pages.getStyleClass().add("pages");
    for (Page each : Page.values()) {
      ToggleButton button =
          Buttons.withText(
              new ToggleButton(),
              "policy-page-" + kebabCase(each),
              i18n.bind(PAGE_NAMES.key(each)));
      button.setOnAction(e -> openPage(each));
      buttons.put(each, button);
      pages.getButtons().add(button);
    }
    head = Boxes.flow("policy-head", pages);
    policies.editor().setOnChange(this::refresh);
    policies.files().setOnChange(this::refresh);
    policies.versions().setOnChange(this::refresh);
    policies.activation().setOnChange(this::refresh);
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          dryRun.refresh();
          refresh();
        });
    widthProperty().addListener((o, was, is) -> onWidthChanged(is.doubleValue()));
    layOut();
  }

  private void onWidthChanged(double width) {
    boolean now = width >= WIDE_EM * editor.fontSize();
    if (now != wide) {
      wide = now;
      layOut();
    }
  }

  /** Opens a page. The editor stays visible if there is room for both. */
  public void openPage(Page wanted) {
    page = wanted;
    layOut();
    refresh();
  }

  /** Opens and focuses the editor. */
  public void openEditor() {
    openPage(Page.TEXT);
    editor.focusText();
  }

  private void layOut() {
    Page beside = page == Page.TEXT ? Page.DRY_RUN : page;
    Page shown = wide ? beside : page;
    buttons.forEach((each, button) -> button.setSelected(each == shown));
    Labels.setShown(Objects.requireNonNull(buttons.get(Page.TEXT)), !wide);
    stepOpen = policies.activation().pendingDraft() != null;
    if (!both.getItems().isEmpty()) {
      divider = both.getDividerPositions()[0];
    }
    both.getItems().clear();
    if (stepOpen) {
      setTop(null);
      setCenter(step);
    } else {
      if (wide) {
        setTop(null);
        right.setTop(head);
        right.setCenter(content(beside));
        both.getItems().setAll(editor, right);
        both.setDividerPositions(divider);
        setCenter(both);
      } else {
        right.setTop(null);
        right.setCenter(null);
        setTop(head);
        setCenter(content(page));
      }
    }
  }

  private Node content(Page wanted) {
    return switch (wanted) {
      case TEXT -> editor;
      case DRY_RUN -> dryRunScroll;
      case IN_FORCE -> inForce;
      case VERSIONS -> versions;
    };
  }

  @Override
  public List<Part> parts() {
    if (stepOpen) {
      return List.of();
    }
    refresh();
    versions.show();
    return Stream.of(Page.values())
        .map(each -> new Part("", content(each), () -> openPage(each)))
        .toList();
  }

  /** Updates the panel while it is visible. */
  public void show() {
    policies.refresh();
    dryRun.showChoices();
  }

  private void refresh() {
    boolean asks = policies.activation().pendingDraft() != null;
    if (asks != stepOpen) {
      layOut();
      if (asks) {
        step.focusCancel();
      }
    }
    if (policies.editor().pending() != null && page != Page.TEXT && !wide) {
      page = Page.TEXT;
      layOut();
    }
    editor.show();
    dryRun.show();
    step.show();
    if (versions.getScene() != null) {
      versions.show();
    }
  }
}
