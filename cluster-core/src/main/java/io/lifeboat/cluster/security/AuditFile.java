package io.lifeboat.cluster.security;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.storage.datadir.DurableFile;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;

/**
 * Writes an audit log: one JSON object a line. Each line has the SHA-256 of the one before it. The
 * first line has the console's certificate, and the last one its signature of the chain. Not
 * thread-safe.
 */
public final class AuditFile implements AutoCloseable {
  private static final ObjectWriter WRITER =
      JsonMappers.ONE_LINE.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);
  static final String PREVIOUS = "previous";
  static final String CERTIFICATE = "certificate";
  static final String SIGNATURE = "signature";
  static final String EVENT = "event";
  static final String OPENED = "opened";
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("'audit-'yyyyMMdd-HHmmss-", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final FileChannel file;
  private final Identity console;
  private String previous = "";
  private long size;

  /** Starts a new file in this folder, which also keeps the console's key. */
  public AuditFile(Path folder) throws IOException {
    Instant now = Environment.current().timeOfDay();
    // Readers compare its fingerprint with one that they have noted, and ignore its dates.
    console = new IdentityFiles(folder).loadOrCreate("console", 0, now);
    file =
        FileChannel.open(
            Files.createTempFile(folder, NAME.format(now), ".jsonl"), StandardOpenOption.WRITE);
    append(OPENED, Map.of(CERTIFICATE, console.certificate()));
  }

  /**
   * Appends a line and returns when it is on disk. After a failure, the next line overwrites the
   * partly written one.
   */
  public void append(String event, Map<String, ?> fields) throws IOException {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", Environment.current().timeOfDay().toString());
    line.put(EVENT, event);
    line.putAll(fields);
    line.put(PREVIOUS, previous);
    write(WRITER.writeValueAsString(line));
  }

  private void write(String line) throws IOException {
    ByteBuffer bytes = StandardCharsets.UTF_8.encode(line + "\n");
    file.truncate(size);
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
    DurableFile.flush(file, /* metadata= */ false);
    size = file.position();
    previous = hash(line);
  }

  static String hash(String line) {
    return Identity.sha256(line.getBytes(StandardCharsets.UTF_8));
  }

  /** The last line. All of its content is signed. */
  static String closingLine(String previous, String signature) {
    return WRITER.writeValueAsString(
        new TreeMap<>(ImmutableMap.of(EVENT, "closed", PREVIOUS, previous, SIGNATURE, signature)));
  }

  @Override
  public void close() throws IOException {
    try (file) {
      write(
          closingLine(
              previous,
              HexFormat.of()
                  .formatHex(
                      Identity.sign(
                          console.privateKey(),
                          previous.getBytes(StandardCharsets.UTF_8),
                          new SecureRandom()))));
    } catch (GeneralSecurityException e) {
      throw new IOException("the audit log cannot be signed", e);
    }
  }
}
