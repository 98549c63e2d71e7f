package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.console.application.policy.Draft;
import io.lifeboat.console.application.policy.HealthSample;
import io.lifeboat.console.application.policy.Measurements;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.policy.PolicyVersion;
import io.lifeboat.console.application.state.DegradationState.HealthSnapshot;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.degradation.policy.PolicyPanel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.animation.AnimationTimer;
import javafx.scene.control.ListView;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The panel where policies can be activated and measurements are there. */
class PolicyPanelTest extends GuiTest {
  private static final Instant AT = Instant.parse("2026-11-23T10:15:30Z");

  private final List<PolicySource> activated = new ArrayList<>();
  private final List<HealthSnapshot> recorded = new ArrayList<>();
  private final I18n i18n = new I18n(Language.ENGLISH);
  private volatile Optional<PolicyVersion> active = Optional.empty();
  private PolicyController policies;
  private AnimationTimer timer;

  @BeforeEach
  void openThePanel() throws Exception {
    activateByFact(Draft.builtIn("conservative", PolicyLanguage.LUA), "alice");
    for (int i = 0; i < 100; i++) {
      HealthSample sample = i % 40 == 39 ? HealthSample.WITHOUT_QUORUM : HealthSample.HEALTHY;
      recorded.add(new HealthSnapshot(i * 1_000_000L, sample.health()));
    }
    Measurements measurements =
        new Measurements() {
          @Override
          public Optional<Health> current() {
            return Optional.of(HealthSample.OVERLOADED.health());
          }

          @Override
          public List<HealthSnapshot> recorded() {
            return recorded;
          }
        };
    openAlone(
        () -> {
          policies =
              PolicyController.of(
                  FxThread::later,
                  folder.resolve("policies.json"),
                  measurements,
                  () -> active,
                  activated::add);
          PolicyPanel panel = new PolicyPanel(policies, i18n, files, new Pane(), () -> true);
          timer =
              new AnimationTimer() {
                @Override
                public void handle(long now) {
                  policies.recordActivePolicy();
                  panel.show();
                }
              };
          timer.start();
          return panel;
        },
        1000,
        560);
    await("judged", () -> textOf("policy-state").startsWith("✓"));
  }

  @AfterEach
  void closeController() throws Exception {
    onFx(() -> {
      timer.stop();
      policies.saveDraft();
      return null;
    });
    policies.close();
  }

  private void activateByFact(Draft draft, String by) {
    active = Optional.of(new PolicyVersion(draft, AT.plusSeconds(activated.size()), by));
  }

  private void chinese(Theme theme) throws Exception {
    onFx(() -> {
      i18n.languageProperty().set(Language.CHINESE);
      Themes.apply(stage().getScene(), theme, 1);
      return null;
    });
  }

  @Test
  void previewsChangesBeforeActivation() throws Exception {
    click("policy-examples");
    click("example-cost-first-lua");
    await("judged", () -> textOf("policy-name").equals("cost-first.lua"));
    await(
        "the shop's requests",
        () ->
            isThere("mine-shop")
                && textOf("mine-shop").startsWith("Checkout: read-only · Product page: shed"));
    click("policy-activate");
    await("known", () -> textOf("activation-summary").startsWith("It differs"));
    assertThat(find("activation-cancel").isFocused()).isTrue();
    assertThat(textOf("activation-title")).isEqualTo("Activate cost-first.lua?");
    assertThat(textOf("activation-row-1"))
        .contains("Write Batch: shed instead of read-only")
        .startsWith("≠ 3 classes");
    shot("policy-activation-en-light");
    click("activation-cancel");
    assertThat(activated).isEmpty();

    click("policy-activate");
    click("activation-confirm");
    assertThat(activated).containsExactly(Draft.builtIn("cost-first", PolicyLanguage.LUA).source());
    await("the text again", () -> isThere("policy-code"));
  }

  @Test
  void comparesAndRollsBackToEarlierVersion() throws Exception {
    activateByFact(Draft.builtIn("cost-first", PolicyLanguage.LUA), "bob");
    click("policy-page-versions");
    await("both", () -> ((ListView<?>) find("versions")).getItems().size() == 2);
    onFx(() -> {
      ((ListView<?>) find("versions")).getSelectionModel().select(0);
      return null;
    });
    await("compared", () -> textOf("version-summary").contains("only in this version"));
    shot("policy-versions-en-light");
    chinese(Theme.DARK);
    shot("policy-versions-zh-dark");
    onFx(() -> {
      i18n.languageProperty().set(Language.ENGLISH);
      ((ListView<?>) find("versions")).getSelectionModel().select(1);
      return null;
    });
    await("the same", () -> textOf("version-summary").startsWith("This version is identical"));
    click("version-roll-back");
    await("known", () -> textOf("activation-summary").startsWith("It differs"));
    click("activation-confirm");
    assertThat(activated)
        .containsExactly(Draft.builtIn("conservative", PolicyLanguage.LUA).source());
  }

  @Test
  void stepsThroughRecordedMeasurements() throws Exception {
    click("policy-examples");
    click("example-availability-first-lua");
    await("judged", () -> textOf("policy-name").equals("availability-first.lua"));
    await("tried", () -> isThere("other-write-normal"));
    click("try-now");
    await("now", () -> textOf("dry-run-health").contains("queueDepth 480"));
    click("try-recorded");
    await("all", () -> isThere("recorded-count"));
    assertThat(textOf("recorded-count")).isEqualTo("The results differ for 2 of 100 measurements.");
    assertThat(textOf("recorded-at")).isEqualTo("Measurement 40 of 100, at 39.0 s");
    assertThat(textOf("mine-local-read-critical")).startsWith("≠");
    shot("policy-recorded-en-light");
    click("recorded-next");
    await("the next", () -> textOf("recorded-at").startsWith("Measurement 80"));
    await("no more", () -> find("recorded-next").isDisabled());
    chinese(Theme.DARK);
    shot("policy-recorded-zh-dark");
  }

  @Test
  void marksInvalidPolicyAndBlocksActivation() throws Exception {
    onFx(() -> {
      find("policy-code").requestFocus();
      return null;
    });
    type("k = nothere ");
    await("judged", () -> textOf("policy-state").startsWith("✕"));
    assertThat(find("policy-activate").isDisabled()).isTrue();
    assertThat(((javafx.scene.control.Button) find("policy-activate")).getAccessibleHelp())
        .isEqualTo("The text has errors, so it cannot be activated.");
    assertThat(textOf("dry-run-summary")).contains("Correct the errors");
    shot("policy-fault-marked-en-light");
    double oneLine = onFx(() -> find("policy-fault-1").getLayoutBounds().getHeight());
    size(300, 640);
    await(
        "the error is wrapped, and needs no scrolling",
        () -> {
          double height = find("policy-fault-1").getLayoutBounds().getHeight();
          return height > oneLine && find("policy-faults").getLayoutBounds().getHeight() > height;
        });
    assertThat(onFx(() -> Clipping.in(stage().getScene())))
        .noneMatch(it -> it.contains("policy-fault"));
    size(1280, 640);
    chinese(Theme.DARK);
    shot("policy-fault-marked-zh-dark");
  }
}
