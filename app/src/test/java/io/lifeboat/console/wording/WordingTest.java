package io.lifeboat.console.wording;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.text.JsonMappers;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Messages use one established term for each thing. */
class WordingTest {
  private static final Path FOLDER =
      Path.of("..", "assets", "src", "main", "resources", "io/lifeboat/assets/messages");
  private static final Map<String, String> ENGLISH = new LinkedHashMap<>();
  private static final Map<String, String> CHINESE = new LinkedHashMap<>();

  static {
    ENGLISH.put("occurrences?", "event");
    ENGLISH.put("initial conditions?", "checkpoint");
    ENGLISH.put("status band", "status bar");
    CHINESE.put("安全闸", "故障注入已锁定 / 已解锁");
    CHINESE.put("法定人数", "法定多数");
    CHINESE.put("故障切换", "故障转移");
    CHINESE.put("受训者", "学员");
    CHINESE.put("投票守[卫护]", "投票防护");
    CHINESE.put("扣住", "扣留");
    CHINESE.put("分裂投票|分票", "选票分裂");
    CHINESE.put("断路器", "熔断器");
    CHINESE.put("容错等级|容忍级别", "容错级别");
    CHINESE.put("过时的领导者", "过期领导者");
    CHINESE.put("服务等级", "服务级别");
    CHINESE.put("报警", "告警");
    CHINESE.put("死亡", "宕机");
    CHINESE.put("操作员", "运维人员");
    CHINESE.put("状态带", "状态栏");
  }

  @Test
  void englishMessagesUseStandardTerms() throws IOException {
    assertThat(offences(messages(false), ENGLISH, "(?i)\\b(", ")\\b")).isEmpty();
  }

  @Test
  void chineseMessagesUseConsistentTerms() throws IOException {
    assertThat(offences(messages(true), CHINESE, "(", ")")).isEmpty();
  }

  @Test
  void drillsScenariosAndDemosUseSameTerms() throws IOException {
    assertThat(offences(jsonTexts("en"), ENGLISH, "(?i)\\b(", ")\\b")).isEmpty();
    assertThat(offences(jsonTexts("zh"), CHINESE, "(", ")")).isEmpty();
  }

  @Test
  void detectsReplacedTerms() {
    assertThat(
            offences(
                Map.of("x", "An occurrence in the initial condition."),
                ENGLISH,
                "(?i)\\b(",
                ")\\b"))
        .hasSize(2);
    assertThat(offences(Map.of("x", "安全闸已合上"), CHINESE, "(", ")")).hasSize(1);
  }

  private static List<String> offences(
      Map<String, String> messages, Map<String, String> refused, String before, String after) {
    List<String> found = new ArrayList<>();
    refused.forEach((word, better) -> {
      Pattern pattern = Pattern.compile(before + word + after);
      messages.forEach((key, text) -> {
        if (pattern.matcher(text).find()) {
          found.add(key + ": not \"" + word + "\" but \"" + better + "\" in: " + text);
        }
      });
    });
    return found;
  }

  /** The glossary's lists of search words are left out: they hold old names on purpose. */
  private static Map<String, String> messages(boolean chinese) throws IOException {
    Map<String, String> all = new LinkedHashMap<>();
    try (Stream<Path> files = Files.list(FOLDER)) {
      for (Path file : (Iterable<Path>) files.sorted()::iterator) {
        String name = file.getFileName().toString();
        if (name.endsWith("_zh_CN.properties") != chinese) {
          continue;
        }
        Properties texts = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
          texts.load(reader);
        }
        texts.forEach((key, text) -> {
          String value = text.toString();
          boolean isListOfWords = value.contains(";") && !value.contains("; ");
          if (!isListOfWords) {
            all.put(name + " " + key, value);
          }
        });
      }
    }
    assertThat(all).hasSizeGreaterThan(1_000);
    return all;
  }

  private static Map<String, String> jsonTexts(String language) throws IOException {
    Map<String, String> all = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(FOLDER.getParent())) {
      for (Path file : files.filter(path -> path.toString().endsWith(".json")).toList()) {
        for (JsonNode text : JsonMappers.tree(Files.readString(file)).findValues(language)) {
          all.put(file.getFileName() + " " + all.size(), text.asString());
        }
      }
    }
    assertThat(all).hasSizeGreaterThan(300);
    return all;
  }
}
