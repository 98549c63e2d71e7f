package io.lifeboat.console.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The layers that docs/architecture.md draws are the ones that the code has. */
@Tag("architecture")
final class LayersTest {
  private static final String ROOT_PACKAGE = "(root)";

  @ParameterizedTest
  @ValueSource(strings = {"io.lifeboat.cluster", "io.lifeboat.console.application"})
  void packagesUseOnlyTheirLayerAndThoseBelow(String root) throws IOException {
    List<String> drawing =
        Files.readAllLines(Path.of("../docs/architecture.md")).stream()
            .dropWhile(line -> !line.equals(root))
            .skip(1)
            .takeWhile(line -> !line.equals("```"))
            .toList();

    assertThat(drawing).isNotEmpty();
    assertThat(violations(House.mainCode(), root, drawing)).isEmpty();
  }

  @Test
  void findsUpwardUseAndWrongDrawing() {
    List<String> drawing = List.of("top state.reducer gone", "bottom state");

    assertThat(violations(Canaries.BARE, Canaries.ROOT + ".application", drawing))
        .contains("KnowsItsReducer uses Folds", "gone does not exist", "text is in no layer");
  }

  /**
   * @param drawing a line for each layer from the top: its name, then its packages
   */
  private static Set<String> violations(JavaClasses classes, String root, List<String> drawing) {
    Map<String, Integer> depths = new HashMap<>();
    for (String line : drawing) {
      Stream.of(line.strip().split(" +", -1))
          .skip(1)
          .forEach(name -> depths.put(name, drawing.indexOf(line)));
    }
    Set<String> found = new TreeSet<>();
    depths.keySet().forEach(name -> found.add(name + " does not exist"));
    for (JavaClass origin : classes.stream().filter(each -> isBelow(each, root)).toList()) {
      String name = drawnName(origin, root, depths.keySet());
      found.remove(name + " does not exist");
      if (!depths.containsKey(name)) {
        found.add(name + " is in no layer");
        continue;
      }
      origin.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .filter(target -> isBelow(target, root))
          .filter(target ->
              depths.getOrDefault(drawnName(target, root, depths.keySet()), drawing.size())
                  < depths.get(name))
          .forEach(target -> found.add(origin.getSimpleName() + " uses " + target.getSimpleName()));
    }
    return found;
  }

  private static boolean isBelow(JavaClass type, String root) {
    return type.getName().startsWith(root + ".") && !type.getSimpleName().equals("package-info");
  }

  /** A package that is not drawn belongs to the layer of its parent. */
  private static String drawnName(JavaClass type, String root, Set<String> drawn) {
    if (type.getPackageName().equals(root)) {
      return ROOT_PACKAGE;
    }
    String name = type.getPackageName().substring(root.length() + 1);
    while (!drawn.contains(name) && name.contains(".")) {
      name = name.substring(0, name.lastIndexOf('.'));
    }
    return name;
  }
}
