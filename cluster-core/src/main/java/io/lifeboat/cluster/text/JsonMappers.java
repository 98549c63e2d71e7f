package io.lifeboat.cluster.text;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** The configurations of Jackson. All write fields in the order of their declaration. */
public final class JsonMappers {
  /** Writes one line. Reading refuses unknown fields, and text after the value. */
  public static final JsonMapper ONE_LINE = builder(new JsonFactory()).build();

  /** The same, but writes each field on its own line. */
  public static final JsonMapper INDENTED =
      builder(new JsonFactory()).enable(SerializationFeature.INDENT_OUTPUT).build();

  private static final int MAX_TEXT_CHARS = 1024 * 1024;
  private static final int MAX_NAME_CHARS = 128;
  private static final int MAX_NUMBER_CHARS = 32;
  private static final int MAX_DEPTH = 16;
  private static final StreamReadConstraints LIMITS =
      StreamReadConstraints.builder()
          .maxStringLength(MAX_TEXT_CHARS)
          .maxNumberLength(MAX_NUMBER_CHARS)
          .maxNestingDepth(MAX_DEPTH)
          .build();

  /** Files that people write may have comments and trailing commas. */
  private static final JsonFactory HAND_WRITTEN =
      JsonFactory.builder()
          .streamReadConstraints(LIMITS)
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  private JsonMappers() {}

  /**
   * A builder for a mapper that reads records strictly: unknown, missing, duplicate or mistyped
   * fields are refused.
   *
   * @param mostChars the longest document that is accepted
   */
  public static JsonMapper.Builder strict(long mostChars) {
    return builder(
            factory(
                LIMITS
                    .rebuild()
                    .maxDocumentLength(mostChars)
                    .maxNameLength(MAX_NAME_CHARS)
                    .build()))
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .annotationIntrospector(new NullMarkedRecords());
  }

  /** The tokens of a hand-written text, with the same limits on values as strict reading. */
  public static JsonParser parser(String text) {
    return HAND_WRITTEN.createParser(ObjectReadContext.empty(), text);
  }

  /** A hand-written text as a tree that can be changed. */
  public static JsonNode tree(String text) {
    try (JsonParser parser = parser(text)) {
      return ONE_LINE.readTree(parser);
    }
  }

  private static JsonFactory factory(StreamReadConstraints limits) {
    return JsonFactory.builder().streamReadConstraints(limits).build();
  }

  private static JsonMapper.Builder builder(JsonFactory factory) {
    return JsonMapper.builder(factory)
        .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
        .enable(
            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
            DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
  }

  /**
   * Record components must be present and not null, unless they are nullable or left out by
   * default.
   */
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
      JsonInclude included = component.getAccessor().getAnnotation(JsonInclude.class);
      return (included != null && included.value() == JsonInclude.Include.NON_DEFAULT)
          || component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }
  }
}
