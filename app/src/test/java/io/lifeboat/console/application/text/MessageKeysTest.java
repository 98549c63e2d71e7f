package io.lifeboat.console.application.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.console.application.state.alarm.AlarmMsg;
import io.lifeboat.console.application.state.narration.CommandKey;
import io.lifeboat.console.architecture.House;
import io.lifeboat.console.ui.side.faults.FaultType;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.lang.reflect.Field;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Every message key is used, and every used key has a text in every language. New enums of keys are
 * found by themselves.
 */
class MessageKeysTest {
  private static final String PACKAGE = "/io/lifeboat/assets/messages/";
  private static final Pattern HELP_TEXT = Pattern.compile("\\$\\{([^}]+)}");
  private static final Set<String> FOUND_BY_NAME = keysFoundByName();
  private static JavaClasses classes;

  /** The keys that annotations name for the help of commands, as {@code bundle.key}. */
  private static Set<String> helpTexts;

  /** The keys that belong to the constants of enums, as {@code bundle.key}. */
  private static Set<String> ofConstants;

  @BeforeAll
  static void importMainClasses() throws URISyntaxException, IllegalAccessException {
    Path mainClasses =
        Path.of(MessageKey.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    classes = House.bare(() -> new ClassFileImporter().importPath(mainClasses));
    ofConstants = keysOfConstants();
    helpTexts =
        classes.stream()
            .flatMap(type ->
                Stream.<JavaAnnotation<?>>concat(
                    type.getAnnotations().stream(),
                    type.getFields().stream().flatMap(field -> field.getAnnotations().stream())))
            .map(annotation -> Arrays.deepToString(annotation.getProperties().values().toArray()))
            .flatMap(values -> HELP_TEXT.matcher(values).results())
            .map(found -> found.group(1))
            .collect(Collectors.toSet());
  }

  /** Reading a field fails if a constant of its enum has no key. */
  private static Set<String> keysOfConstants() throws IllegalAccessException {
    Set<String> keys = new HashSet<>();
    for (JavaClass type : classes) {
      for (JavaField field : type.getFields()) {
        if (field.getRawType().isEquivalentTo(KeysByName.class)) {
          Field table = field.reflect();
          table.setAccessible(true);
          ((KeysByName<?>) table.get(null))
              .all()
              .forEach(key -> keys.add(key.bundle() + "." + key.key()));
        }
      }
    }
    return keys;
  }

  @Test
  void constantWithoutKeyIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KeysByName.of(Language.class, AlarmMsg.class, "priority-*"))
        .withMessageContaining("PRIORITY_ENGLISH");
  }

  /** The keys that {@link CommandKey} can ask for. */
  private static Set<String> keysFoundByName() {
    List<String> commands = CommandType.all().stream().map(CommandType::word).toList();
    List<String> types = FaultType.ALL.stream().map(FaultType::name).toList();
    List<String> parameters =
        CommandType.all().stream()
            .flatMap(kind -> kind.description().parameters().stream())
            .map(parameter -> parameter.name().replaceAll("[A-Z]", "_$0"))
            .toList();
    Set<String> keys = new HashSet<>();
    for (CommandKey prefix : CommandKey.values()) {
      List<String> names =
          switch (prefix) {
            case DO, ACTION, LISTED -> commands;
            case PREVIEW ->
                Stream.concat(commands.stream(), names(FileDamage.values()).stream()).toList();
            case TYPE, ABOUT -> types;
            case FAMILY -> names(Description.Family.values());
            case FAULT, ACTIVE ->
                Faults.ALL.stream().map(fault -> fault.described().kind().word()).toList();
            case PARAMETER, UNIT -> parameters;
          };
      names.forEach(
          name -> keys.add((prefix + "_" + name).toLowerCase(Locale.ROOT).replace('_', '-')));
    }
    return keys;
  }

  private static List<String> names(Enum<?>[] constants) {
    return Stream.of(constants).map(Enum::name).toList();
  }

  @TestFactory
  List<DynamicTest> keysAndTextsMatch() throws ReflectiveOperationException {
    Map<String, Set<JavaClass>> bundles = new TreeMap<>();
    for (JavaClass type : classes) {
      if (type.isEnum() && type.isAssignableTo(MessageKey.class)) {
        MessageKey any = (MessageKey) Class.forName(type.getName()).getEnumConstants()[0];
        bundles.computeIfAbsent(any.bundle(), name -> new HashSet<>()).add(type);
      }
    }
    assertThat(bundles).containsKey("facts");
    return bundles.entrySet().stream()
        .map(e -> DynamicTest.dynamicTest(e.getKey(), () -> check(e.getKey(), e.getValue())))
        .toList();
  }

  private static void check(String bundle, Set<JavaClass> enums) throws IOException {
    Set<String> constants = new TreeSet<>();
    Set<String> used = new TreeSet<>();
    for (JavaClass type : enums) {
      for (JavaField field : type.getFields()) {
        if (field.getRawType().equals(type)) {
          constants.add(field.getName());
          boolean elsewhere =
              field.getAccessesToSelf().stream()
                  .anyMatch(access -> !access.getOriginOwner().equals(type));
          String key = field.getName().toLowerCase(Locale.ROOT).replace('_', '-');
          if (elsewhere
              || helpTexts.contains(bundle + "." + key)
              || ofConstants.contains(bundle + "." + key)
              || (bundle.equals("commands") && FOUND_BY_NAME.contains(key))) {
            used.add(field.getName());
          }
        }
      }
    }
    Map<Language, Properties> texts = new EnumMap<>(Language.class);
    for (Language language : Language.values()) {
      texts.put(language, load(MessageKeyCheck.file(bundle, language)));
    }
    List<String> problems = MessageKeyCheck.problems(bundle, constants, used, texts);
    assertThat(problems).as("bundle %s:\n%s", bundle, String.join("\n", problems)).isEmpty();
  }

  private static Properties load(String file) throws IOException {
    Properties properties = new Properties();
    try (InputStream in = MessageKey.class.getResourceAsStream(PACKAGE + file)) {
      if (in != null) {
        try (Reader reader = new InputStreamReader(in, StandardCharsets.UTF_8)) {
          properties.load(reader);
        }
      }
    }
    return properties;
  }

  @Test
  void canary() {
    Properties english = new Properties();
    english.setProperty("good", "{0} is good");
    english.setProperty("untranslated", "only here");
    english.setProperty("quoted", "it isn't right");
    english.setProperty("open", "{0");
    Properties chinese = new Properties();
    chinese.setProperty("good", "{1} 很好");
    chinese.setProperty("forgotten", "遗留");
    chinese.setProperty("quoted", "不对");
    chinese.setProperty("open", "{0}");

    List<String> problems =
        MessageKeyCheck.problems(
            "canary",
            Set.of("GOOD", "UNTRANSLATED", "QUOTED", "OPEN", "NOWHERE"),
            Set.of("GOOD", "UNTRANSLATED", "QUOTED", "OPEN"),
            Map.of(Language.ENGLISH, english, Language.CHINESE, chinese));

    assertThat(problems.stream().sorted().collect(Collectors.joining("\n")))
        .isEqualTo(
            """
            missing in canary.properties: nowhere=…
            missing in canary_zh_CN.properties: nowhere=…
            missing in canary_zh_CN.properties: untranslated=only here
            no message pattern (Unmatched braces in the pattern.) in canary.properties: open
            placeholders [1] instead of [0] in canary_zh_CN.properties: good
            straight apostrophe, write ’ instead, in canary.properties: quoted
            unused: canary NOWHERE
            without an English text in canary_zh_CN.properties: forgotten\
            """);
  }
}
