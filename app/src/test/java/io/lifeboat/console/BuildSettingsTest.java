package io.lifeboat.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;

/** Settings whose loss would show only with another JDK or processor, or in another project. */
class BuildSettingsTest {
  private static final Path ROOT = Path.of("..");

  @Test
  void warningsFailOnlyBuildsWithGates() throws Exception {
    Document pom =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(ROOT.resolve("pom.xml").toFile());
    XPath path = XPathFactory.newInstance().newXPath();

    assertThat(path.evaluate("//profile[id='gates']//failOnWarning", pom)).isEqualTo("true");
    assertThat(path.evaluate("count(//failOnWarning | //arg[.='-Werror'])", pom)).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "assets", "cluster-core", "app"})
  void installedPomNamesItsVersion(String module) {
    assertThat(ROOT.resolve(module).resolve("pom.xml")).content().contains("${revision}");
    assertThat(ROOT.resolve(module).resolve("target/.flattened-pom.xml"))
        .content()
        .doesNotContain("${revision}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lifeboat", "lifeboat.cmd"})
  void startCacheHasNoMachineCode(String launcher) throws Exception {
    assertThat(Files.readAllLines(ROOT.resolve(launcher)))
        .filteredOn(line -> line.contains("-XX:AOTMode=create"))
        .singleElement()
        .asString()
        .contains("-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching");
  }
}
