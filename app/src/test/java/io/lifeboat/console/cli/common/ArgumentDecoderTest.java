package io.lifeboat.console.cli.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArgumentDecoderTest {
  private static final byte[] JAVA = "java".getBytes(UTF_8);

  private static void assertRefused(
      String given, List<byte[]> commandLine, Charset locale, CliMsg message) {
    assertThatThrownBy(() -> ArgumentDecoder.restore(List.of(given), commandLine, locale))
        .isInstanceOfSatisfying(
            UserErrorException.class, e -> assertThat(e.text().key()).isEqualTo(message));
  }

  @ParameterizedTest
  @ValueSource(strings = {"US-ASCII", "UTF-8"})
  void restoresUtf8AndRefusesOtherBytes(Charset locale) throws UserErrorException {
    byte[] typed = "上海\uFFFD".getBytes(UTF_8);
    byte[] latin = "café".getBytes(ISO_8859_1);

    assertThat(
            ArgumentDecoder.restore(
                List.of(new String(typed, locale), ""), List.of(JAVA, typed, new byte[0]), locale))
        .containsExactly("上海\uFFFD", "");
    assertRefused(new String(latin, locale), List.of(JAVA, latin), locale, CliMsg.MISTAKE_ENCODING);
  }

  @Test
  void refusesWhatCommandLineDoesNotShow() {
    assertRefused("\uFFFD", List.of(), US_ASCII, CliMsg.MISTAKE_LOCALE);
    assertRefused(
        "\uFFFD", List.of(JAVA, "@file".getBytes(UTF_8)), US_ASCII, CliMsg.MISTAKE_LOCALE);
    assertRefused("\uFFFD", List.of(), UTF_8, CliMsg.MISTAKE_ENCODING);
  }
}
