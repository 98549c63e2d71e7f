package io.lifeboat.cluster.format;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collection;

/** A field of an object. It is required unless it has a usual value or is made optional. */
public record Property<S extends Shape>(String name, S shape, boolean isRequired) {

  public static <S extends Shape> Property<S> of(String name, S shape) {
    return new Property<>(name, shape, true);
  }

  public Property<S> optional() {
    return new Property<>(name, shape, false);
  }

  public static Property<Shape.Whole> whole(String name, long least, long most) {
    return of(name, new Shape.Whole(least, most, null));
  }

  public static Property<Shape.Whole> whole(String name, long least, long most, long usual) {
    return of(name, new Shape.Whole(least, most, usual)).optional();
  }

  public static Property<Shape.Decimal> decimal(String name, double least, double most) {
    return of(name, new Shape.Decimal(least, most, null));
  }

  /** A text of any length, even an empty one. */
  public static Property<Shape.AnyText> anyText(String name) {
    return of(name, new Shape.AnyText(FileError.A_TEXT.of(), 0, Integer.MAX_VALUE));
  }

  public static Property<Shape.Flag> flag(String name) {
    return of(name, new Shape.Flag(null));
  }

  public static Property<Shape.Flag> flag(String name, boolean usual) {
    return of(name, new Shape.Flag(usual)).optional();
  }

  public static Property<Shape.Text> text(String name, Phrase expected, int mostChars) {
    return of(name, new Shape.Text(expected, mostChars));
  }

  public static Property<Shape.Words<String>> word(String name, Collection<String> words) {
    return of(name, Shape.Words.of(words));
  }

  public static <E extends Enum<E>> Property<Shape.Words<E>> constant(String name, Class<E> type) {
    return of(name, Shape.Words.of(type));
  }

  public static <E extends Enum<E>> Property<Shape.Words<E>> constant(String name, E usual) {
    Shape.Words<E> all = Shape.Words.of(usual.getDeclaringClass());
    return of(name, new Shape.Words<>(all.meanings(), usual)).optional();
  }

  public static <T> Property<Shape.WordList<T>> words(String name, Shape.Words<T> words) {
    return of(name, new Shape.WordList<>(words));
  }

  /** A list, which is optional if it may be empty. */
  public static Property<Shape.ListOf> list(
      String name, Shape item, int least, int most, Phrase expected) {
    return new Property<>(name, new Shape.ListOf(item, least, most, expected), least > 0);
  }

  /** The same, with an error message that names the limits and the items. */
  public static Property<Shape.ListOf> list(
      String name, Shape item, int least, int most, FileError items) {
    Phrase expected =
        least == 0
            ? FileError.LIST_AT_MOST.of(most, items.of())
            : FileError.LIST_FROM_TO.of(least, most, items.of());
    return list(name, item, least, most, expected);
  }
}
