package io.lifeboat.cluster.text;

import java.util.List;

/** Phrases with arguments of the right types, for tests of all codes. */
public final class SamplePhrases {
  private SamplePhrases() {}

  public static Phrase of(Template code) {
    return code.of(code.arguments().stream().map(SamplePhrases::sample).toArray());
  }

  private static Object sample(Template.Argument type) {
    return switch (type) {
      case TEXT, TYPED -> "n1";
      case NUMBER, MILLIS -> 2;
      case LIST -> List.of("n1", "n2");
    };
  }
}
