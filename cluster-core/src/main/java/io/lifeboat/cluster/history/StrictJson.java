package io.lifeboat.cluster.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.PropertyBindingException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** Reads JSON into records strictly: unknown, missing, duplicate or mistyped fields are refused. */
public final class StrictJson {
  private static final int MAX_TEXT_CHARS = 1024 * 1024;
  private static final int MAX_NAME_CHARS = 128;
  private static final int MAX_NUMBER_CHARS = 32;
  private static final int MAX_DEPTH = 16;

  /** Parts of the parser's messages that only help programmers. */
  private static final Pattern JARGON =
      Pattern.compile(
          " \\(class [\\w.$]+\\)|, not marked as ignorable.*| \\(reference chain:.*"
              + "| \\(not recognized as .*\\)|, from `.*`| \\(code \\d+\\)"
              + "| \\(but (?:could|might) .*\\)|: enable `.*` to allow"
              + "| \\((?:start marker at|for \\w+ starting at) \\[.*\\]\\)"
              + "| \\(code \\d+ / 0x\\p{XDigit}+\\)");

  private StrictJson() {}

  /**
   * A builder for a strict mapper.
   *
   * @param mostChars the longest document that is accepted
   */
  public static JsonMapper.Builder builder(long mostChars) {
    StreamReadConstraints limits =
        StreamReadConstraints.builder()
            .maxDocumentLength(mostChars)
            .maxStringLength(MAX_TEXT_CHARS)
            .maxNameLength(MAX_NAME_CHARS)
            .maxNumberLength(MAX_NUMBER_CHARS)
            .maxNestingDepth(MAX_DEPTH)
            .build();
    return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(limits).build())
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .enable(
            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .annotationIntrospector(new NullMarkedRecords());
  }

  /** The problem in one line, without names of classes. */
  public static String problem(JacksonException e) {
    String message = String.valueOf(e.getOriginalMessage()).lines().findFirst().orElse("");
    if (e instanceof InvalidTypeIdException unknown) {
      return unknown.getTypeId() == null
          ? "the kind of an object is missing"
          : "unknown kind \"" + unknown.getTypeId() + "\"";
    }
    if (message.startsWith("Trailing token")) {
      return "something follows the end of the object";
    }
    if (e instanceof MismatchedInputException
        && !(e instanceof PropertyBindingException)
        && !message.startsWith("Missing required")) {
      return wrongValue(e);
    }
    String stripped =
        JARGON
            .matcher(message)
            .replaceAll("")
            .replaceAll("\\(\\(CTRL-CHAR, code (\\d+)\\)\\)", "(code $1)")
            .replaceAll("Missing required creator property '(\\w+)'.*", "missing field \"$1\"")
            .replaceAll("Unrecognized property \"(\\w+)\"", "unknown field \"$1\"")
            .replaceAll("Cannot construct instance of `[\\w.$]+`, problem:", "cannot be read:")
            .replaceAll("(?:\\w+\\.)+(?=[A-Z])", "");
    return JsonSyntax.plain(stripped);
  }

  /** Names the field, because the parser's message names Java types. */
  private static String wrongValue(JacksonException e) {
    String found =
        e instanceof InvalidFormatException format
            ? ": "
                + PlainLine.start(
                    format.getValue() instanceof String text
                        ? '"' + text + '"'
                        : String.valueOf(format.getValue()))
            : "";
    return e.getPath().reversed().stream()
        .map(JacksonException.Reference::getPropertyName)
        .filter(Objects::nonNull)
        .findFirst()
        .map(field -> "invalid value for \"" + field + "\"" + found)
        .orElse("expected an object");
  }

  /** Record components without {@code @Nullable} must be present and not null. */
  private static final class NullMarkedRecords extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      RecordComponent component = component(member);
      return component == null
          ? super.hasRequiredMarker(config, member)
          : Boolean.valueOf(!isNullable(component));
    }

    @Override
    public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated annotated) {
      RecordComponent component = component(annotated);
      return component == null || isNullable(component)
          ? super.findSetterInfo(config, annotated)
          : JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL);
    }

    private static @Nullable RecordComponent component(Annotated annotated) {
      if (annotated instanceof AnnotatedParameter parameter
          && parameter.getDeclaringClass().isRecord()) {
        return parameter.getDeclaringClass().getRecordComponents()[parameter.getIndex()];
      }
      return null;
    }

    private static boolean isNullable(RecordComponent component) {
      // Released recordings have no explanations; their records derive them from the sentence.
      return component.getType() == Phrase.class
          || component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }
  }
}
