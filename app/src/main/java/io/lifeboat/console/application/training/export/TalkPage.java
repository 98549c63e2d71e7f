package io.lifeboat.console.application.training.export;

import com.google.common.hash.Hashing;
import io.lifeboat.console.application.files.BuiltInFile;
import io.lifeboat.console.application.text.ExportMsg;
import io.lifeboat.console.application.text.HtmlPage;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.StageSlide;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTML file of a recorded talk. Without its script, and on paper, it is a list of pictures.
 *
 * @param version the version of Lifeboat that played it
 * @param slides the title card, the parts and the closing card
 */
public record TalkPage(
    Demo demo, String version, long seed, LocalDate date, boolean isDark, List<Slide> slides) {

  /** A slide as the template needs it. A card has no place, and no caption. */
  record Section(
      int number,
      Film film,
      Object description,
      Slide.@Nullable Place place,
      String caption,
      List<Text> line,
      List<Text> problems) {}

  /** One sentence for each part that did not go as its caption says. */
  public List<Text> problems() {
    List<Text> problems = new ArrayList<>();
    for (Slide slide : slides) {
      if (slide instanceof Slide.Part part && part.problem() != null) {
        problems.add(Text.of(ExportMsg.PROBLEM_IN_PART, part.number(), part.problem()));
      }
    }
    return problems;
  }

  public String render(Messages messages) {
    String title = demo.title().in(messages.language());
    // A browser hashes the script after it has changed the ends of its lines.
    String script =
        BuiltInFile.read(
                "pages",
                "talk.js",
                (_, in) -> new String(in.readAllBytes(), StandardCharsets.UTF_8))
            .replace("\r\n", "\n");
    // A template escapes every value, so the script is added afterwards.
    return new HtmlPage("talk.html", title, messages)
        .with("theme", isDark ? "dark" : "light")
        .with("width", Film.WIDTH)
        .with("height", Film.HEIGHT)
        .with("origin", Text.of(ExportMsg.ORIGIN, date.toString(), version, String.valueOf(seed)))
        .with("keys", ExportMsg.KEYS)
        .with(
            "sections", IntStream.range(0, slides.size()).mapToObj(i -> section(i, title)).toList())
        .with("scriptHash", hash(script))
        .render()
        .replace("</body>", "<script>" + script + "</script>\n</body>");
  }

  private Section section(int number, String title) {
    return switch (slides.get(number)) {
      case Slide.Card card ->
          new Section(number, card.film(), card.words(), null, "", List.of(), missedParts());
      case Slide.Part part -> {
        Text place = Text.of(ExportMsg.PLACE, title, number, demo.parts().size());
        yield new Section(
            number,
            part.film(),
            describePicture(number),
            part.place(),
            part.caption(),
            part.slowdown() == 0
                ? List.of(place)
                : List.of(place, Text.of(ExportMsg.SLOWED, part.slowdown())),
            part.problem() == null ? List.of() : List.of(part.problem()));
      }
    };
  }

  private Object describePicture(int number) {
    StageSlide slide = demo.part(number).slide();
    return slide == null || slide.title() == null
        ? Text.of(ExportMsg.PICTURE, number)
        : Stream.concat(Stream.of(slide.title()), slide.lines().stream()).toList();
  }

  private List<Text> missedParts() {
    List<Integer> numbers =
        IntStream.range(0, slides.size())
            .filter(i -> slides.get(i) instanceof Slide.Part part && part.problem() != null)
            .boxed()
            .toList();
    return numbers.isEmpty() ? List.of() : List.of(Text.of(ExportMsg.MISSED_PARTS, numbers));
  }

  private static String hash(String script) {
    return Base64.getEncoder()
        .encodeToString(Hashing.sha256().hashString(script, StandardCharsets.UTF_8).asBytes());
  }
}
