package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.text.Gzip;
import io.lifeboat.console.application.recording.replay.RecordedRuns;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingOutboxTest {
  @Test
  void continuesRecordingThatWasCompressedMeanwhile(@TempDir Path folder) throws IOException {
    Path file = RecordedRuns.write(folder.resolve("a.lifeboat"), RecordedRuns.killed(700));
    byte[] content = Files.readAllBytes(file);
    RecordingOutbox outbox =
        new RecordingOutbox(folder, new JoinLine("127.0.0.1", 1, "print", "secret"), "Ann");
    outbox.add(new RecordingOutbox.Entry(file.toString(), 1));
    ByteArrayOutputStream received = new ByteArrayOutputStream();

    for (ClassMessage.Chunk chunk = outbox.next(); chunk != null; chunk = outbox.next()) {
      received.writeBytes(Base64.getDecoder().decode(chunk.base64()));
      outbox.confirm(chunk, received.size());
      try (OutputStream out = Files.newOutputStream(file)) {
        Gzip.write(new ByteArrayInputStream(content), new byte[0], out);
      }
    }

    assertThat(content.length).isGreaterThan(2 * ClassMessage.Chunk.MAX_BYTES);
    assertThat(received.toByteArray()).isEqualTo(content);
  }
}
