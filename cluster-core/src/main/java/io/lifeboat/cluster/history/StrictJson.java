package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.JsonErrors;
import io.lifeboat.cluster.text.JsonMappers;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads JSON into records strictly: unknown, missing, duplicate or mistyped fields are refused. */
@SuppressWarnings("InlineMeSuggester") // The annotation it asks for is not a dependency.
public final class StrictJson {

  private StrictJson() {}

  /**
   * A builder for a strict mapper.
   *
   * @param mostChars the longest document that is accepted
   * @deprecated use {@link JsonMappers#strict}
   */
  @Deprecated
  public static JsonMapper.Builder builder(long mostChars) {
    return JsonMappers.strict(mostChars);
  }

  /**
   * The problem in one line of English.
   *
   * @deprecated use {@link JsonErrors#describe}
   */
  @Deprecated
  public static String problem(JacksonException e) {
    return JsonErrors.describe(e).toString();
  }
}
