package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HtmlPageTest {
  @Test
  void valuesStayText() {
    HtmlPage page =
        new HtmlPage(
            "head.html", "</title>\"{{language}}\u202E\u0007", Messages.strict(Language.CHINESE));

    assertThat(page.render())
        .contains(
            "<html lang=\"zh-CN\">",
            "<title>&lt;/title&gt;&quot;{{language}}  </title>",
            "default-src 'none'");
  }

  @Test
  void noTemplateTurnsEscapingOff() throws IOException {
    Path folder = Path.of("../assets/src/main/resources/io/lifeboat/assets/pages");
    try (Stream<Path> templates = Files.list(folder)) {
      assertThat(templates)
          .isNotEmpty()
          .allSatisfy(template ->
              assertThat(Files.readString(template))
                  .doesNotContain("{{{", "{{&", "{{=", "<script"));
    }
  }
}
