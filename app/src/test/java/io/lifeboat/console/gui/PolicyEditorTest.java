package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.policy.NeedsPython;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.AccessibleAttribute;
import javafx.scene.control.ChoiceBox;
import javafx.scene.input.KeyCode;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The policy editor in the real window, with the real engine for Lua. */
class PolicyEditorTest extends GuiTest {
  private final ScriptedCluster cluster = new ScriptedCluster(5, true);

  @BeforeEach
  void openTheEditor() throws Exception {
    open(cluster, 1000, 700);
    awaitLeader(NodeId.of(1));
    press(KeyCode.SHORTCUT, KeyCode.K);
    type("policy editor");
    press(KeyCode.ENTER);
    await("the editor", () -> isThere("policy-code") && find("policy-code").isFocused());
    await("judged", () -> textOf("policy-state").startsWith("✓"));
  }

  private String text() {
    return ((CodeArea) find("policy-code")).getText();
  }

  @Test
  void marksErrorLineAndJumpsToItOnClick() throws Exception {
    assertThat(text()).startsWith("-- Conservative");
    type("k = nothere");
    press(KeyCode.ENTER);
    await("judged", () -> textOf("policy-state").startsWith("✕"));

    assertThat(cluster.asked()).as("no key of the text is a key of the window").isEmpty();
    assertThat(text()).startsWith("k = nothere\n-- Conservative");
    await("its line is marked", () -> isThere("fault-in-1"));
    assertThat(textOf("policy-fault-1")).contains("nothere");
    assertThat(textOf("policy-name")).isEqualTo("conservative.lua, modified");
    assertThat(find("policy-activate").isDisabled()).as("a text with a fault").isTrue();
    press(KeyCode.SHORTCUT, KeyCode.END);
    click("policy-fault-1");
    CodeArea code = (CodeArea) find("policy-code");
    await("the caret is there", () -> code.isFocused() && code.getCurrentParagraph() == 0);
    assertThat(code.queryAccessibleAttribute(AccessibleAttribute.LINE_END, 0))
        .as("what a screen reader hears")
        .isEqualTo("k = nothere".length());
    assertThat(code.queryAccessibleAttribute(AccessibleAttribute.LINE_FOR_OFFSET, 13)).isEqualTo(1);
    for (int missing : List.of(-1, code.getLength() + 1)) {
      assertThat(code.queryAccessibleAttribute(AccessibleAttribute.LINE_START, missing)).isNull();
      assertThat(code.queryAccessibleAttribute(AccessibleAttribute.LINE_END, missing)).isNull();
      assertThat(code.queryAccessibleAttribute(AccessibleAttribute.LINE_FOR_OFFSET, missing))
          .isNull();
    }
    assertThat(code.queryAccessibleAttribute(AccessibleAttribute.TEXT)).isEqualTo(text());
    language(Language.CHINESE);
    await("Chinese", () -> textOf("policy-state").contains("处错误"));
    press(KeyCode.SHORTCUT, KeyCode.Z);
    await("undone", () -> !text().contains("\n-- Conservative"));
    press(KeyCode.ESCAPE);
    await("left", () -> !code.isFocused());
  }

  @Test
  void marksWarningAndJumpsToItsColumn() throws Exception {
    CodeArea code = (CodeArea) find("policy-code");
    onFx(() -> {
      code.replaceText(
          """
          function decide(r, h)
            if h.errorRate > 5 then return "QUEUED" end
            return r.priority == "batch" and "SHED" or "FULL"
          end\
          """);
      return null;
    });
    await("judged", () -> textOf("policy-state").equals("▲ No errors, but 2 warnings."));

    await("its line is marked", () -> isThere("warning-in-3"));
    assertThat(textOf("policy-warning-3"))
        .startsWith("▲ Line 3, column 24: warning: r.priority is never \"batch\".");
    click("policy-warning-3");
    await("the caret", () -> code.getCurrentParagraph() == 2 && code.getCaretColumn() == 23);
    shot("policy-warning-en-light-1000x700");
    theme(Theme.DARK);
    language(Language.CHINESE);
    await("Chinese", () -> textOf("policy-warning-3").contains("第 3 行第 24 列：警告："));
    shot("policy-warning-zh-dark-1000x700");
  }

  @Test
  void polishLetterTypedWithAltGrDoesNotSave() throws Exception {
    typeWithAltGr(KeyCode.S, "ś");
    assertThat(onFx(() -> files.asked)).isZero();

    press(KeyCode.SHORTCUT, KeyCode.S);
    await("the file dialog", () -> files.asked == 1);
  }

  @Test
  void opensAndDryRunsExample() throws Exception {
    click("policy-examples");
    click("example-cost-first-lua");
    await("opened", () -> text().startsWith("-- Cost first"));
    click("policy-page-dry-run");
    await("tried", () -> isThere("mine-write-normal"));
    assertThat(textOf("mine-write-normal")).isEqualTo("read-only");
    assertThat(textOf("dry-run-summary")).contains("no active policy to compare");
    assertThat(find("try-now").isDisabled()).isTrue();

    onFx(() -> {
      @SuppressWarnings("unchecked")
      ChoiceBox<String> with = (ChoiceBox<String>) find("compare-with");
      with.setValue("conservative");
      return null;
    });
    await("compared", () -> textOf("dry-run-summary").startsWith("3 classes"));
    assertThat(textOf("mine-write-batch")).isEqualTo("≠ shed");
    assertThat(textOf("other-write-batch")).isEqualTo("≠ read-only");
    click("policy-page-versions");
    await("none", () -> textOf("versions-empty").startsWith("No policy has been activated yet"));
  }

  @Test
  void promptsBeforeDiscardingUnsavedChanges() throws Exception {
    type("x");
    Path mine = folder.resolve("mine.lua");
    Files.writeString(mine, "function decide(r, h)\n  return \"FULL\"\nend\n");
    files.next = mine;
    click("policy-open");
    await("asks", () -> isThere("policy-ask"));
    assertThat(textOf("policy-ask-question")).contains("conservative.lua").contains("mine.lua");
    assertThat(find("policy-ask-cancel").isFocused()).isTrue();
    click("policy-ask-cancel");
    assertThat(text()).startsWith("x-- Conservative");
    click("policy-open");
    click("policy-ask-confirm");
    await("opened", () -> textOf("policy-name").equals("mine.lua"));

    Path text = folder.resolve("notes.txt");
    files.next = text;
    click("policy-open");
    await("refused", () -> isThere("policy-refusal"));
    assertThat(textOf("policy-refusal-words")).contains("must end in .lua or .py");
    click("policy-refusal-close");
    await("read", () -> !isThere("policy-refusal"));

    onFx(() -> {
      find("policy-code").requestFocus();
      return null;
    });
    press(KeyCode.ENTER);
    files.next = folder.resolve("saved");
    click("policy-save-as");
    await("saved", () -> textOf("policy-name").equals("saved.lua"));
    assertThat(Files.readAllLines(folder.resolve("saved.lua")))
        .startsWith("", "function decide(r, h)");
    assertThat(files.suggested).isEqualTo("mine.lua");
  }

  @Test
  void editorWorksInDetachedWindow() throws Exception {
    click("detach-page");
    await("away", () -> !stage().getScene().equals(find("policy-code").getScene()));
    // The headless platform gives the keyboard to both windows at once, so nothing is typed here.
    onFx(() -> {
      ((CodeArea) find("policy-code")).insertText(0, "k = nothere ");
      return null;
    });
    await("judged", () -> textOf("policy-state").startsWith("✕"));
    await("marked", () -> isThere("fault-in-1"));
    shot("policy-detached-en-light");
  }

  @Test
  @Tag("slow")
  @NeedsPython
  void checksPythonPolicyOnceInterpreterStarts() throws Exception {
    click("policy-language-python");
    await("Python", () -> text().startsWith("# Conservative"));
    await("starting, or there", () -> !textOf("policy-state").startsWith("Checking"));
    await("judged", () -> textOf("policy-state").startsWith("✓"));
    press(KeyCode.SHORTCUT, KeyCode.HOME);
    onFx(() -> {
      find("policy-code").requestFocus();
      return null;
    });
    type("import os ");
    await("judged", () -> textOf("policy-state").startsWith("✕"));
    shot("policy-python-en-light-1000x700");
  }

  @Test
  void everyControlFitsSmallestWindow() throws Exception {
    for (String id : List.of("policy-code", "policy-state", "policy-save-as", "policy-name")) {
      assertThat(isInside(find(id))).as(id).isTrue();
    }
    size(1900, 1060);
    await("both", () -> isThere("policy-code") && isThere("mine-write-normal"));
  }
}
