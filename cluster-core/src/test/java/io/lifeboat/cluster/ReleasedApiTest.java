package io.lifeboat.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that every released public member still exists. The list has the format of javap. */
class ReleasedApiTest {
  private static final String ROOT = "io.lifeboat.cluster.";
  private static final List<String> PROMISED_PACKAGES =
      List.of("", "client", "command", "fact", "history", "model", "scenario");

  @ParameterizedTest
  @CsvSource({"34639ca, 3143", "a9149d1, 3649", "c609389, 4091", "55927ab, 4371"})
  void keepsEveryReleasedMember(String version, int members) throws IOException {
    List<String> released = read(version + "-api.txt");

    assertThat(released).hasSize(members);
    assertThat(missing(released)).isEmpty();
  }

  /** Whatever is public in these packages is promised with the next release. */
  @Test
  void newPublicTypesAreListedOnPurpose() throws Exception {
    assertThat(publicTypesExcept(read("55927ab-api.txt")))
        .as("new public types, which belong in released/added-types.txt or in another package")
        .containsExactlyInAnyOrderElementsOf(read("added-types.txt"));
  }

  @Test
  void findsTypeThatNoListHas() throws Exception {
    List<String> released = new ArrayList<>(read("55927ab-api.txt"));
    released.removeAll(List.of("Cluster", "fact.Fact$LinkCut"));

    assertThat(publicTypesExcept(released)).contains("Cluster", "fact.Fact$LinkCut");
  }

  private static List<String> read(String list) throws IOException {
    try (InputStream in = ReleasedApiTest.class.getResourceAsStream("/released/" + list)) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    }
  }

  private static List<String> publicTypesExcept(List<String> known) throws Exception {
    Path root = Path.of(Cluster.class.getResource("Cluster.class").toURI()).getParent();
    List<String> found = new ArrayList<>();
    for (String promised : PROMISED_PACKAGES) {
      try (Stream<Path> files = Files.list(root.resolve(promised))) {
        files
            .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
            .filter(name -> name.endsWith(".class"))
            .map(name -> name.replaceFirst("\\.class$", ""))
            .filter(name -> !known.contains(name) && isReachable(name))
            .forEach(found::add);
      }
    }
    return found;
  }

  private static boolean isReachable(String name) {
    int nested = name.lastIndexOf('$');
    return linesOf(name).findAny().isPresent()
        && (nested < 0 || isReachable(name.substring(0, nested)));
  }

  @Test
  void detectsRemovedAndChangedMembers() {
    List<String> gone =
        List.of(
            "NoSuchClass",
            "runtime.ClusterComponents",
            "Cluster: void open();",
            "Cluster: int close();",
            "Cluster: static void close();",
            "Cluster: java.util.Optional<java.lang.String> leaveData();");

    assertThat(missing(gone)).isEqualTo(gone);
    assertThat(missing(List.of("Cluster", "Cluster: void close();"))).isEmpty();
  }

  private static List<String> missing(List<String> lines) {
    Set<String> present =
        lines.stream()
            .map(line -> line.split(":", 2)[0])
            .distinct()
            .flatMap(ReleasedApiTest::linesOf)
            .collect(Collectors.toSet());
    return lines.stream().filter(line -> !present.contains(normalised(line))).toList();
  }

  /** Removes what makes no difference to a caller. */
  private static String normalised(String line) {
    return line.replace(ROOT, "").replaceAll("\\b(final|synchronized) ", "").replace("...", "[]");
  }

  private static Stream<String> linesOf(String name) {
    Class<?> type;
    try {
      type = Class.forName(ROOT + name, false, Cluster.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      return Stream.empty();
    }
    if (!Modifier.isPublic(type.getModifiers())) {
      return Stream.empty();
    }
    Stream<String> members =
        Stream.of(
                Arrays.stream(type.getFields()).map(ReleasedApiTest::describe),
                Arrays.stream(type.getConstructors()).map(ReleasedApiTest::describe),
                Arrays.stream(type.getMethods()).map(ReleasedApiTest::describe))
            .flatMap(each -> each);
    return Stream.concat(
        Stream.of(name), members.map(member -> normalised(name + ": " + member + ";")));
  }

  private static String describe(Field field) {
    return scope(field.getModifiers())
        + field.getGenericType().getTypeName()
        + " "
        + field.getName();
  }

  private static String describe(Constructor<?> constructor) {
    return constructor.getName() + parameters(constructor);
  }

  private static String describe(Method method) {
    String generic = method.toGenericString().replaceFirst("^[a-z ]*(<.*?> )?.*", "$1");
    return scope(method.getModifiers())
        + (method.getTypeParameters().length == 0 ? "" : generic.replace(",", ", "))
        + method.getGenericReturnType().getTypeName()
        + " "
        + method.getName()
        + parameters(method);
  }

  private static String scope(int modifiers) {
    return Modifier.isStatic(modifiers) ? "static " : "";
  }

  private static String parameters(Executable member) {
    Type[] thrown = member.getGenericExceptionTypes();
    return "("
        + names(member.getGenericParameterTypes())
        + ")"
        + (thrown.length == 0 ? "" : " throws " + names(thrown));
  }

  private static String names(Type[] types) {
    return Arrays.stream(types).map(Type::getTypeName).collect(Collectors.joining(", "));
  }
}
