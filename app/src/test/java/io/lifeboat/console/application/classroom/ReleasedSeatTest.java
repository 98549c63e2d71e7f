package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.Released;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedSeatTest {
  @Test
  void traineeKeepsTicket(@TempDir Path directory) throws IOException {
    Path seatsFile =
        Released.unpack("c609389", directory).resolve("training/trainee/data/lifeboat/class-seats");
    JoinLine line = new JoinLine("127.0.0.1", 7000, "5KV0CB4F8F8KGZ48", "00000000");

    assertThat(new RecordingOutbox(seatsFile, line, "trainee-1").ticket())
        .isEqualTo("ba80538b-8866-4e9e-b389-84cf547bc24a");
  }
}
