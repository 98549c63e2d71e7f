package io.lifeboat.cluster.process;

import io.lifeboat.cluster.history.FactJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** Converts messages between processes to lines and back. */
final class LineJson {
  /**
   * The protocol version. Increase it whenever the messages change, because hosts may run other
   * versions.
   */
  static final int VERSION = 5;

  private static final JsonMapper MAPPER =
      FactJson.with(ToNode.class, NodeRequest.class, FromNode.class, AgentMessage.class);

  private LineJson() {}

  /**
   * Encodes a message. Non-ASCII characters are escaped, so that even damaged text arrives
   * unchanged.
   */
  static String write(@Nullable Object message) {
    return MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsString(message);
  }

  static <T> T read(String line, Class<T> type) {
    return MAPPER.readValue(line, type);
  }
}
