package io.lifeboat.console.application.training.demo;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.Language;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a part shows in place of the cluster.
 *
 * @param title null for a picture without one
 * @param picture the name of its file, next to the talk's; or null
 */
public record StageSlide(
    @Nullable BilingualText title, List<BilingualText> lines, @Nullable String picture) {
  public static final int MAX_LINES = 6;
  private static final int MAX_CHARS = 100;
  private static final Property<Shape.Obj> TITLE =
      BilingualText.property("title", MAX_CHARS).optional();
  private static final Property<Shape.ListOf> LINES =
      Property.list("lines", TITLE.shape(), 0, MAX_LINES, FileError.SLIDE_LINES);
  private static final Property<Shape.Text> PICTURE =
      Property.text("picture", FileError.A_PICTURE.of(), 200).optional();
  static final Property<Shape.Obj> FIELD =
      Property.of("slide", Shape.Obj.of(FileError.A_SLIDE.of(), TITLE, LINES, PICTURE)).optional();

  public StageSlide {
    lines = List.copyOf(lines);
  }

  static @Nullable StageSlide read(ObjectReader part) {
    if (!part.has(FIELD)) {
      return null;
    }
    ObjectReader slide = part.object(FIELD);
    if (!slide.has(TITLE) && !slide.has(PICTURE) && slide.isValid()) {
      slide.report(slide.place(), FileError.TITLE_OR_PICTURE.of());
    }
    return new StageSlide(
        slide.has(TITLE) ? BilingualText.read(slide, TITLE) : null,
        slide.list(LINES).stream()
            .map(line -> BilingualText.read(ObjectReader.of(line, TITLE.shape(), slide.mistakes())))
            .toList(),
        slide.has(PICTURE) ? slide.text(PICTURE) : null);
  }

  /** Its title and its lines. */
  public List<String> words(Language language) {
    return Stream.concat(Stream.ofNullable(title), lines.stream())
        .map(text -> text.in(language))
        .toList();
  }
}
