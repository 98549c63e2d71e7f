package io.lifeboat.cluster.format;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that a place in a JSON file accepts. A parser may narrow them by other parts of the
 * file. {@code usual} is the value of an omitted field, if it is always the same.
 */
public sealed interface Shape {

  /**
   * A whole number.
   *
   * @param most {@code Long.MAX_VALUE} without a limit
   */
  record Whole(long least, long most, @Nullable Long usual) implements Shape {}

  record Decimal(double least, double most, @Nullable Double usual) implements Shape {}

  record Flag(@Nullable Boolean usual) implements Shape {}

  /**
   * A text that is not blank.
   *
   * @param expected describes it in an error message
   */
  record Text(Phrase expected, int mostChars) implements Shape {
    /** The name of a node or of a site, which only a file with a system may have. */
    public static final Text OWN_NAME = new Text(FileError.A_NAME.of(), 16);
  }

  /** A user's key or value, which may be blank. Its length is in code points. */
  record AnyText(Phrase expected, int leastChars, int mostChars) implements Shape {}

  /** A name as used in files and on the command line. */
  record Name() implements Shape {
    public static final Pattern PATTERN = Pattern.compile("[a-z0-9][a-z0-9-]{0,59}");
  }

  /** The name of a policy's file, without a folder. */
  record PolicyFile() implements Shape {
    public static final Pattern PATTERN = Pattern.compile("[\\w-]{1,64}\\.(lua|py)");
  }

  record Null() implements Shape {}

  /** One of a few words, each with its meaning. */
  record Words<T>(Map<String, T> meanings, @Nullable T usual) implements Shape {
    public Words {
      meanings = Collections.unmodifiableMap(new LinkedHashMap<>(meanings));
    }

    /** Words that stand for themselves. */
    public static Words<String> of(Collection<String> words) {
      Map<String, String> meanings = new LinkedHashMap<>();
      words.forEach(word -> meanings.put(word, word));
      return new Words<>(meanings, null);
    }

    /** Enum constants, written in lower case with hyphens. */
    public static <E extends Enum<E>> Words<E> ofConstants(List<E> constants) {
      Map<String, E> meanings = new LinkedHashMap<>();
      for (E constant : constants) {
        meanings.put(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'), constant);
      }
      return new Words<>(meanings, null);
    }

    public static <E extends Enum<E>> Words<E> of(Class<E> type) {
      return ofConstants(List.of(type.getEnumConstants()));
    }
  }

  /** A list of such words that is not empty. */
  record WordList<T>(Words<T> words) implements Shape {}

  /**
   * A list of values of one shape.
   *
   * @param expected describes it in an error message
   */
  record ListOf(Shape item, int least, int most, Phrase expected) implements Shape {}

  /**
   * An object.
   *
   * @param what names it in an error message
   * @param properties all its fields, in the order of the documentation
   * @param shorthand the field for which a plain string in place of the object stands, or null
   */
  record Obj(Phrase what, List<Property<?>> properties, @Nullable Property<Text> shorthand)
      implements Shape {
    public Obj {
      properties = List.copyOf(properties);
    }

    public static Obj of(Phrase what, Property<?>... properties) {
      return new Obj(what, List.of(properties), null);
    }

    /** The same object with more fields. */
    public Obj with(List<? extends Property<?>> more) {
      return new Obj(what, Stream.concat(properties.stream(), more.stream()).toList(), shorthand);
    }

    public List<String> names() {
      return properties.stream().map(Property::name).toList();
    }
  }

  /**
   * An object whose field {@code tag} names its kind. Each kind lists that field too.
   *
   * @param id its name in a schema, which must differ for different kinds
   */
  record Tagged(String id, Phrase what, String tag, Map<String, Obj> kinds) implements Shape {
    public Tagged {
      kinds = Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
    }

    /** Another shape, which lacks one kind. */
    public Tagged without(String otherId, String word) {
      Map<String, Obj> others = new LinkedHashMap<>(kinds);
      others.remove(word);
      return new Tagged(otherId, what, tag, others);
    }

    /** Another shape, in which each kind is changed. */
    public Tagged map(String otherId, UnaryOperator<Obj> change) {
      Map<String, Obj> changed = new LinkedHashMap<>();
      kinds.forEach((word, kind) -> changed.put(word, change.apply(kind)));
      return new Tagged(otherId, what, tag, changed);
    }
  }

  /** An object whose fields the user names. */
  record MapOf(Shape value, int most) implements Shape {}

  /** Any of these. The parser tells them apart. */
  record AnyOf(List<Shape> options) implements Shape {
    public AnyOf {
      options = List.copyOf(options);
    }

    public static AnyOf of(Shape... options) {
      return new AnyOf(List.of(options));
    }
  }
}
