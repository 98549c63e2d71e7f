package io.lifeboat.cluster.history;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.migration.Version1;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonErrors;
import io.lifeboat.cluster.text.JsonMappers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.StdConverter;

/**
 * The text format of facts: one line of JSON each, identical on every machine. Reading is strict:
 * unknown, missing, duplicate or mistyped fields are refused.
 */
public final class FactJson {
  /** The longest line that can be a fact. */
  static final int MAX_LINE_CHARS = 4 * 1024 * 1024;

  private static final JsonMapper MAPPER = createMapper();

  /** Made on first use: it examines every kind of fact, and most starts only write facts. */
  private static final class ReaderHolder {
    static final ObjectReader FACTS = MAPPER.readerFor(FactRecord.class);
  }

  private FactJson() {}

  /** The fact as one line, without a line break. */
  public static String toLine(FactRecord fact) {
    return MAPPER.writeValueAsString(fact);
  }

  /** Reads one line of UTF-8 without decoding it to a string first. */
  static FactRecord fromBytes(byte[] bytes, int from, int length) {
    try {
      FactRecord fact = ReaderHolder.FACTS.readValue(bytes, from, length);
      if (fact != null) {
        return fact;
      }
    } catch (JacksonException e) {
      throw malformed(e);
    }
    throw new MalformedFactException(1, FileError.NULL_FACT.of(), null);
  }

  /** The same for a line of a recording in version 1. */
  static FactRecord fromVersion1(byte[] bytes, int from, int length) {
    try {
      JsonNode record = MAPPER.readTree(bytes, from, length);
      if (record.path("fact") instanceof ObjectNode fact) {
        Version1.upgrade(fact);
        return ReaderHolder.FACTS.readValue(record);
      }
    } catch (JacksonException e) {
      throw malformed(e);
    }
    return fromBytes(bytes, from, length);
  }

  private static MalformedFactException malformed(JacksonException e) {
    int column = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getColumnNr());
    return new MalformedFactException(column, JsonErrors.describe(e), e);
  }

  /** Throws {@link MalformedFactException} unless the line is exactly one such value. */
  public static <T> T read(String line, Class<T> type) {
    @Nullable T value;
    try {
      value = MAPPER.readValue(line, type);
    } catch (JacksonException e) {
      throw malformed(e);
    }
    if (value == null) {
      throw new MalformedFactException(1, FileError.NULL_FACT.of(), null);
    }
    return value;
  }

  static String write(Object value) {
    return MAPPER.writeValueAsString(value);
  }

  /** A mapper for messages that contain facts and commands; the types are sealed interfaces. */
  public static JsonMapper with(Class<?>... messages) {
    JsonMapper.Builder builder = MAPPER.rebuild();
    for (Class<?> type : messages) {
      builder.registerSubtypes(recordTypes(type));
    }
    return builder.build();
  }

  private static JsonMapper createMapper() {
    return JsonMappers.strict(MAX_LINE_CHARS)
        .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
        .addMixIn(NemesisCommand.PartitionNodes.class, PartitionMixin.class)
        .addModule(PhraseJson.module())
        .registerSubtypes(recordTypes(Fact.class))
        .registerSubtypes(recordTypes(Command.class))
        .registerSubtypes(recordTypes(Outcome.class))
        .build();
  }

  /** All records of a sealed interface, at any depth. */
  static Collection<Class<?>> recordTypes(Class<?> sealed) {
    List<Class<?>> found = new ArrayList<>();
    for (Class<?> permitted : sealed.getPermittedSubclasses()) {
      if (permitted.isInterface()) {
        found.addAll(recordTypes(permitted));
      } else {
        found.add(permitted);
      }
    }
    return found;
  }

  /** Serializes the groups of a partition in a fixed order, because sets have none. */
  interface PartitionMixin {
    @JsonSerialize(converter = SortingConverter.class)
    Set<NodeId> groupA();

    @JsonSerialize(converter = SortingConverter.class)
    Set<NodeId> groupB();
  }

  static final class SortingConverter extends StdConverter<Set<NodeId>, List<NodeId>> {
    @Override
    public List<NodeId> convert(Set<NodeId> nodes) {
      return nodes.stream().sorted().toList();
    }
  }
}
