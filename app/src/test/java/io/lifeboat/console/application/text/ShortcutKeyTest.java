package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShortcutKeyTest {
  private static final String TEXT = "Ctrl+K, hold Ctrl, and Ctrl+C stops the run";

  @Test
  void showsCmdInsteadOfCtrlOnMac() {
    assertThat(ShortcutKey.adaptToPlatform(TEXT, "Mac OS X"))
        .isEqualTo("Cmd+K, hold Cmd, and Ctrl+C stops the run");
    assertThat(ShortcutKey.adaptToPlatform(TEXT, "Windows 11")).isEqualTo(TEXT);
  }
}
