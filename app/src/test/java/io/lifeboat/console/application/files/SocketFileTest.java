package io.lifeboat.console.application.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.process.LineChannel;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketFileTest {
  @TempDir Path folder;

  @Test
  void replacesOnlyAnAbandonedFile() throws IOException {
    Path file = Files.createFile(folder.resolve("socket"));
    try (var _ = new SocketFile(file)) {
      assertThatThrownBy(() -> new SocketFile(file)).hasMessageContaining("another console");
    }
    assertThat(file).doesNotExist();
  }

  @Test
  void closesConnectionsBeyondLimit() throws IOException {
    Path file = folder.resolve("socket");
    CompletableFuture<String> received = new CompletableFuture<>();
    try (SocketFile server = new SocketFile(file);
        SocketChannel first = SocketFile.connect(file);
        SocketChannel second = SocketFile.connect(file)) {
      server.serve(
          "test",
          1,
          socket -> LineChannel.read(Channels.newInputStream(socket), received::complete));

      assertThatThrownBy(() -> LineChannel.of(second).receive(10)).isInstanceOf(EOFException.class);
      LineChannel.of(first).send("hello");
      assertThat(received.join()).isEqualTo("hello");
    }
  }
}
