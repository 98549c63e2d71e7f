package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.shell.palette.ButtonEntries;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The palette finds a button by its label, wherever the button is. */
class PaletteButtonsTest extends WholeWindowTest {
  private final ScriptedCluster cluster = new ScriptedCluster(5, true);

  @BeforeEach
  void openWindow() throws Exception {
    openWithAllPages(cluster, 1280, 640);
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void findsButtonsOfAllPagesFromAnotherPage(Language language) throws Exception {
    language(language);
    Set<String> labels = new TreeSet<>();
    visitEveryView(view ->
        labels.addAll(
            onFx(() ->
                Clipping.shownIn(stage().getScene().getRoot())
                    .filter(node -> !isInACell(node) && !node.isDisabled())
                    .map(ButtonEntries::labelOf)
                    .filter(label -> !label.isEmpty())
                    .toList())));
    assertThat(labels).hasSizeGreaterThan(150);

    // In a new window, no page but the first has been created.
    endClass();
    closeWindow();
    openWithAllPages(new ScriptedCluster(5, true), 1280, 640);
    language(language);
    press(KeyCode.SHORTCUT, KeyCode.K);

    assertThat(onFx(() -> labels.stream().filter(label -> !isFirstFor(label)).toList())).isEmpty();
  }

  @Test
  void openPaletteOffersFaultsOnceTheyAreUnlocked() throws Exception {
    cluster.tell(new Fact.FaultsBlocked(""));
    await("the lock", () -> state().areFaultsLocked());
    awaitFrames();
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("kill n3");
    assertThat(onFx(this::firstEntry).line())
        .isEqualTo("Fault injection is locked. Unlock faults first.");

    cluster.tell(new Fact.FaultsRearmed());

    await("the fault", () -> firstEntry().possible());
    assertThat(onFx(this::firstEntry).name()).isEqualTo("Kill n3");
  }

  @Test
  void repairsDamagedNodeAndNotSelectedOne() throws Exception {
    NodeId damaged = NodeId.of(4);
    cluster.tell(
        new Fact.FaultChanged(
            "f1",
            FaultKind.STATE,
            List.of(damaged),
            FaultPhase.COMPLETED,
            null,
            Phrase.verbatim("price")));
    await("the damage", () -> state().cluster().isDamaged(damaged));
    awaitFrames();
    click("node-n1");
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("repair");
    press(KeyCode.ENTER);

    assertThat(cluster.asked()).containsExactly(new OperatorCommand.RebuildNode(damaged));
  }

  @Test
  void showsWholeDescriptionOfSelectedEntry() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("replace n");
    press(KeyCode.DOWN);
    awaitFrames();

    await(
        "several whole lines",
        () ->
            find("palette-list").lookup(".list-cell:selected .menu-line") instanceof Label line
                && line.getHeight() > 2 * line.getFont().getSize()
                && !line.isTextTruncated());
  }

  private PaletteEntry firstEntry() {
    return (PaletteEntry) ((ListView<?>) find("palette-list")).getItems().getFirst();
  }

  private boolean isFirstFor(String label) {
    List<String> found = search(label);
    return !found.isEmpty()
        && found
            .getFirst()
            .replace("…", "")
            .strip()
            .equalsIgnoreCase(label.replace("…", "").strip());
  }

  private List<String> search(String query) {
    ((TextField) find("palette-field")).setText(query);
    return ((ListView<?>) find("palette-list"))
        .getItems().stream().map(entry -> ((PaletteEntry) entry).name()).toList();
  }

  /** What the query finds, apart from terms and sections of the help. */
  private List<String> commandsFor(String query) {
    search(query);
    return ((ListView<?>) find("palette-list"))
        .getItems().stream()
            .map(PaletteEntry.class::cast)
            .filter(entry -> !entry.isReference())
            .map(PaletteEntry::name)
            .toList();
  }

  @Test
  void pressesButtonOfStripFromAnotherPage() throws Exception {
    click("show-drills");
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("overload");
    shot("palette-overload");
    assertThat(onFx(() -> commandsFor("overload")))
        .startsWith("Overload")
        .filteredOn(name -> !name.contains("verload"))
        .as("the page of the subject")
        .containsExactly("Degradation");
    press(KeyCode.ENTER);

    assertThat(cluster.asked()).singleElement().isInstanceOf(NemesisCommand.Overload.class);
    assertThat(onFx(() -> isThere("quick-overload"))).isTrue();
  }

  @Test
  void opensPageAndTabThatWereNeverShown() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("versions");
    assertThat(onFx(() -> isThere("quick-overload"))).as("a search opens nothing").isTrue();
    press(KeyCode.ENTER);

    await("the versions", () -> ((ToggleButton) find("policy-page-versions")).isSelected());
    assertThat(cluster.asked()).isEmpty();

    // This button waits for a selection on its page.
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("report");
    shot("palette-report");
    assertThat(onFx(this::firstEntry).line())
        .isEqualTo("Recordings · Opens the page with this button.");
    press(KeyCode.ENTER);
    await("the recordings", () -> isThere("report"));
  }

  @Test
  void listsButtonAndItsCommandOnce() throws Exception {
    press(KeyCode.SHORTCUT, KeyCode.K);

    assertThat(onFx(() -> commandsFor("heal all"))).containsOnlyOnce("Heal all");
    assertThat(onFx(() -> commandsFor("data"))).containsOnlyOnce("Data");
  }
}
