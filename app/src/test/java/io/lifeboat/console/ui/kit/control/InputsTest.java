package io.lifeboat.console.ui.kit.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputsTest {
  private static final long MAX = 1_912_000;

  @ParameterizedTest
  @ValueSource(strings = {" 1912000 ", "1,912,000", "1.912.000", "1 912\u202f000", "１，９１２，０００"})
  void parsesNumberWithGroupedDigits(String typed) {
    assertThat(Inputs.parseNumber(typed, MAX)).isEqualTo(MAX);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "many", "-3", "1.5", "1e3", "1 2", "1912001", "9999999999999999999"})
  void readsNoOtherNumberFromInvalidText(String typed) {
    assertThat(Inputs.parseNumber(typed, MAX)).isZero();
  }
}
