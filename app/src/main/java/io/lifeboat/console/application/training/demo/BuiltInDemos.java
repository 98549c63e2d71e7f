package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** The demonstrations that come with Lifeboat. */
public final class BuiltInDemos {
  /** The first is the whole subject, and the others go into one of its parts. */
  public static final List<String> NAMES =
      List.of(
          "three-mechanisms",
          "a-leader-dies",
          "a-network-breaks",
          "doing-less-on-purpose",
          "paxos");

  private static final String FOLDER = "/io/lifeboat/assets/demos/";

  private BuiltInDemos() {}

  public static List<Demo> all() {
    return NAMES.stream().map(BuiltInDemos::load).toList();
  }

  public static Demo load(String name) {
    String file = name + ".json";
    try (InputStream in = BuiltInDemos.class.getResourceAsStream(FOLDER + file)) {
      return DemoParser.parse(
          file, JsonText.read(file, Objects.requireNonNull(in, file), DemoParser.MAX_KIB));
    } catch (IOException e) {
      throw new UncheckedIOException(file, e);
    } catch (BadScenarioException e) {
      throw new IllegalStateException(file, e);
    }
  }
}
