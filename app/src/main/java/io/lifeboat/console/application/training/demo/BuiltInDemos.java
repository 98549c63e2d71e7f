package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The demonstrations that come with Lifeboat. All of them open with the loss of a leader. */
public final class BuiltInDemos {
  /** The demonstrations, ordered by length. */
  public static final List<String> NAMES =
      List.of("a-leader-dies", "a-network-breaks", "doing-less-on-purpose", "paxos");

  private static final String OPENING = "opening";
  private static final int MAX_KIB = 256;
  private static final String FOLDER = "/io/lifeboat/assets/demos/";

  private BuiltInDemos() {}

  /** The demonstration of this name, with the opening. */
  public static Demo load(String name) {
    Demo rest = read(name);
    if (rest.algorithm() == Algorithm.PAXOS) {
      return rest; // This demonstration has its own opening.
    }
    List<Demo.Part> parts = new ArrayList<>(read(OPENING).parts());
    parts.addAll(rest.parts());
    return new Demo(rest.id(), rest.title(), rest.minutes(), parts, rest.algorithm());
  }

  private static Demo read(String name) {
    String file = name + ".json";
    try (InputStream in = BuiltInDemos.class.getResourceAsStream(FOLDER + file)) {
      return DemoParser.parse(file, JsonText.read(file, Objects.requireNonNull(in, file), MAX_KIB));
    } catch (IOException e) {
      throw new UncheckedIOException(file, e);
    } catch (BadScenarioException e) {
      throw new IllegalStateException(file, e);
    }
  }
}
