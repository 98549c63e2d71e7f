package io.lifeboat.console.ui.kit.control;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.event.EventType;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeystrokesTest {
  @ParameterizedTest
  @CsvSource({
    "Ctrl+Alt, ], false, true",
    "Ctrl+Alt, k, false, false",
    "Alt, ], false, false",
    "Alt, ], true, true",
    "Alt+Shift, ], true, true",
    "Alt+Meta, ], true, false",
    "Alt, k, true, false"
  })
  void symbolTypedWithAltGrOrOptionIsSingleKey(
      String held, String character, boolean isMac, boolean expected) {
    KeyEvent typed = event(KeyEvent.KEY_TYPED, held, KeyCode.UNDEFINED, character);
    assertThat(Keystrokes.isSingleKey(typed, isMac)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'', DIGIT6, -, MINUS",
    "Shift, DIGIT6, -, DIGIT6",
    "'', DIGIT6, 6, DIGIT6",
    "Ctrl, DIGIT1, +, PLUS",
    "Shift, EQUALS, =, PLUS",
    "'', ADD, '', PLUS",
    "'', SUBTRACT, '', MINUS"
  })
  void zoomKeysFollowLayout(String held, KeyCode code, String text, KeyCode expected) {
    assertThat(Keystrokes.normalisedCode(event(KeyEvent.KEY_PRESSED, held, code, text)))
        .isEqualTo(expected);
  }

  private static KeyEvent event(EventType<KeyEvent> type, String held, KeyCode code, String text) {
    return new KeyEvent(
        type,
        text,
        text,
        code,
        held.contains("Shift"),
        held.contains("Ctrl"),
        held.contains("Alt"),
        held.contains("Meta"));
  }
}
