package io.lifeboat.console.application.training.demo;

import com.google.common.collect.ImmutableList;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.FileImageInputStream;
import javax.imageio.stream.ImageInputStream;

/** Decides which pictures a talk may show. A talk from a stranger must not expose other files. */
public final class SlidePictures {
  private static final int MAX_MIB = 8;
  private static final int MAX_PIXELS = 5_000;
  private static final List<String> FORMATS = List.of("png", "jpeg");

  private SlidePictures() {}

  /** Why the picture of this part cannot be shown; empty if it can, or if there is none. */
  public static Optional<Text> findProblem(Path talk, Demo.Part part) {
    return Optional.ofNullable(part.slide())
        .map(StageSlide::picture)
        .flatMap(name -> findProblem(talk, name));
  }

  private static Optional<Text> findProblem(Path talk, String name) {
    try {
      Path folder = talk.toAbsolutePath().resolveSibling(".").toRealPath();
      Path picture = folder.resolve(name).normalize();
      return picture.startsWith(folder) && picture.toRealPath().startsWith(folder)
          ? findProblem(picture)
          : Optional.of(Text.of(TalkMsg.PICTURE_OUTSIDE, name));
    } catch (InvalidPathException _) {
      return Optional.of(Text.of(TalkMsg.PICTURE_FORMAT, name));
    } catch (IOException e) {
      return Optional.of(Text.of(TalkMsg.PICTURE_UNREADABLE, name, FileErrorText.of(e)));
    }
  }

  /** Why this file is no picture for a slide, wherever it is. */
  public static Optional<Text> findProblem(Path picture) throws IOException {
    String name = String.valueOf(picture.getFileName());
    if (Files.size(picture) > MAX_MIB << 20) {
      return Optional.of(Text.of(TalkMsg.PICTURE_TOO_LARGE, name, MAX_MIB, MAX_PIXELS));
    } else if (!Files.isRegularFile(picture)) {
      return Optional.of(Text.of(TalkMsg.PICTURE_FORMAT, name));
    }
    try (ImageInputStream in = new FileImageInputStream(picture.toFile())) {
      for (ImageReader reader : ImmutableList.copyOf(ImageIO.getImageReaders(in))) {
        if (FORMATS.contains(reader.getFormatName().toLowerCase(Locale.ROOT))) {
          reader.setInput(in);
          return Math.max(reader.getWidth(0), reader.getHeight(0)) > MAX_PIXELS
              ? Optional.of(Text.of(TalkMsg.PICTURE_TOO_LARGE, name, MAX_MIB, MAX_PIXELS))
              : Optional.empty();
        }
      }
    }
    return Optional.of(Text.of(TalkMsg.PICTURE_FORMAT, name));
  }

  /** The first problem of any picture of this talk, with the number of its part. */
  public static Optional<Text> findProblem(Demo demo) {
    Path file = demo.file();
    return file == null
        ? Optional.empty()
        : IntStream.rangeClosed(1, demo.parts().size())
            .boxed()
            .flatMap(number ->
                findProblem(file, demo.part(number))
                    .map(problem -> Text.of(TalkMsg.IN_PART, number, problem))
                    .stream())
            .findFirst();
  }
}
