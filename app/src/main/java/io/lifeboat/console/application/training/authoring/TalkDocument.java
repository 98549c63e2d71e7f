package io.lifeboat.console.application.training.authoring;

import com.google.common.io.MoreFiles;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.TalkMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.DemoParser;
import io.lifeboat.console.application.training.demo.SlidePictures;
import io.lifeboat.console.application.training.incident.DemoFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file of a talk while it is edited. Each change is saved at once, unless it would make the
 * talk invalid, or the file was changed elsewhere since it was read.
 */
public final class TalkDocument {
  private static final int MAX_UNDO = 100;
  private static final ObjectWriter WRITER =
      JsonMappers.INDENTED
          .writer()
          .with(
              new DefaultPrettyPrinter(
                      Separators.createDefaultInstance()
                          .withObjectNameValueSpacing(Separators.Spacing.AFTER))
                  .withObjectIndenter(new DefaultIndenter("  ", "\n")));

  private final Path file;
  private final Deque<String> earlier = new ArrayDeque<>();
  private String text = "";
  private @Nullable Demo demo;
  private @Nullable Text problem;

  public TalkDocument(Path file) {
    this.file = file.toAbsolutePath();
    reload();
  }

  static String format(JsonNode talk) {
    return WRITER.writeValueAsString(talk) + "\n";
  }

  public Path file() {
    return file;
  }

  public String text() {
    return text;
  }

  /** Empty while the file has a {@link #problem}. */
  public Optional<Demo> demo() {
    return Optional.ofNullable(demo);
  }

  /** Why the file cannot be presented as it is. */
  public Optional<Text> problem() {
    return Optional.ofNullable(problem);
  }

  /** Reads the file again, and returns whether it has changed. */
  public boolean reload() {
    String before = text;
    Text problemBefore = problem;
    try {
      text = DemoFiles.readText(file);
      if (text.equals(before) && demo != null && problem == null) {
        return false;
      }
      demo = DemoFiles.parse(file, text);
      problem = SlidePictures.findProblem(demo).orElse(null);
    } catch (BadScenarioException e) {
      demo = null;
      problem = DemoFiles.describe(file, e);
    } catch (IOException e) {
      demo = null;
      problem = DemoFiles.describe(file, e);
    }
    if (!text.equals(before)) {
      earlier.clear(); // Undoing would now lose what was written elsewhere.
    }
    return !text.equals(before) || !Objects.equals(problem, problemBefore);
  }

  /** Whether {@link #change} can edit it. An incident has no parts. */
  public boolean hasParts() {
    return demo != null && JsonMappers.tree(text).has("parts");
  }

  /** Whether {@link #change} would drop comments. */
  public boolean hasComments() {
    try {
      JsonMappers.ONE_LINE.reader().with(JsonReadFeature.ALLOW_TRAILING_COMMA).readTree(text);
      return false;
    } catch (JacksonException _) {
      return demo != null;
    }
  }

  /** Returns why the change was not saved, or empty. */
  public Optional<Text> change(Consumer<TalkEdit> change) {
    ObjectNode before = (ObjectNode) JsonMappers.tree(text);
    ObjectNode talk = before.deepCopy();
    change.accept(new TalkEdit(talk));
    return talk.equals(before) ? Optional.empty() : replace(format(talk));
  }

  /** Returns why the text was not saved, or empty. */
  public Optional<Text> replace(String next) {
    String before = text;
    Optional<Text> refusal = save(next);
    if (refusal.isEmpty() && !next.equals(before)) {
      earlier.push(before);
      if (earlier.size() > MAX_UNDO) {
        earlier.removeLast();
      }
    }
    return refusal;
  }

  public boolean canUndo() {
    return !earlier.isEmpty();
  }

  public Optional<Text> undo() {
    return earlier.isEmpty() ? Optional.empty() : save(earlier.pop());
  }

  private Optional<Text> save(String next) {
    String known = text;
    reload();
    if (!text.equals(known)) {
      return Optional.of(Text.of(TalkMsg.CHANGED_OUTSIDE));
    }
    try {
      // It is read as its file will be, so that a talk too large to open is never saved.
      Demo changed =
          DemoFiles.parse(
              file,
              JsonText.read(
                  file.toString(),
                  new ByteArrayInputStream(next.getBytes(StandardCharsets.UTF_8)),
                  DemoParser.MAX_KIB));
      AtomicFile.write(Files.exists(file) ? file.toRealPath() : file, next);
      text = next;
      demo = changed;
      problem = SlidePictures.findProblem(changed).orElse(null);
      return Optional.empty();
    } catch (BadScenarioException e) {
      return Optional.of(
          Text.of(
              TalkMsg.NOT_SAVED, Text.of(TalkMsg.IN_LINE, e.line(), Phrases.toText(e.phrase()))));
    } catch (IOException e) {
      return Optional.of(Text.of(TalkMsg.NOT_SAVED, FileErrorText.of(e)));
    }
  }

  /** Adds a part with this picture, which is copied next to the talk. Returns why not, or empty. */
  public Optional<Text> addPicture(int number, Path picture) {
    String name = String.valueOf(picture.getFileName());
    try {
      Optional<Text> refusal = SlidePictures.findProblem(picture);
      if (refusal.isPresent()) {
        return refusal;
      }
      Path copy = file.resolveSibling(name);
      for (int n = 2; Files.exists(copy) && Files.mismatch(copy, picture) >= 0; n++) {
        copy = file.resolveSibling(n + "-" + name);
      }
      if (!Files.exists(copy)) {
        Files.copy(picture, copy);
      }
      String copied = String.valueOf(copy.getFileName());
      return change(
          talk -> talk.addPicture(number, copied, MoreFiles.getNameWithoutExtension(picture)));
    } catch (IOException e) {
      return Optional.of(Text.of(TalkMsg.PICTURE_UNREADABLE, name, FileErrorText.of(e)));
    }
  }

  /** Appends a shipped demonstration as a chapter. Returns why not, or empty. */
  public Optional<Text> append(String name) {
    ClusterConfig own = demo().orElseThrow().cluster().apply(0);
    Demo shipped = BuiltInDemos.load(name);
    ClusterConfig needed = shipped.cluster().apply(0);
    if (own.size() != needed.size()
        || own.engine() != needed.engine()
        || (needed.system().hasSites() && !own.system().equals(needed.system()))) {
      return Optional.of(
          Text.of(
              needed.system().hasSites() ? TalkMsg.NEEDS_ITS_SITES : TalkMsg.NEEDS_OTHER_CLUSTER,
              shipped.title(),
              needed.size(),
              needed.engine().algorithm().word()));
    }
    JsonNode source = BuiltInDemos.tree(name);
    return change(talk ->
        talk.append(
            source,
            shipped.title(),
            own.tolerance() == needed.tolerance() ? null : needed.tolerance()));
  }
}
