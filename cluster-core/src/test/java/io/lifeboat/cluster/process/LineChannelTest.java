package io.lifeboat.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineChannelTest {
  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  @Test
  void readsCompleteLinesAcrossBuffers() {
    String longLine = "张".repeat(10_000);
    List<String> lines = new ArrayList<>();

    LineChannel.read(stream("a\n\n" + longLine + "\nb\nincomplete"), lines::add);

    assertThat(lines).containsExactly("a", "", longLine, "b");
  }

  @Test
  void refusesLineBeyondLimit() throws IOException {
    LineChannel channel = new LineChannel(stream("abc\nabcd\n"), OutputStream.nullOutputStream());

    assertThat(channel.receive(3)).isEqualTo("abc");
    assertThatThrownBy(() -> channel.receive(3)).isInstanceOf(ProtocolException.class);
  }

  @Test
  void fullQueueRefusesLinesAndDeliversTheOthers() throws IOException {
    Pipe pipe = Pipe.open();
    LineQueue queue = new LineQueue("test", Channels.newOutputStream(pipe.sink()));
    int accepted = 0;
    while (queue.send("x".repeat(100))) {
      accepted++;
    }
    var _ = queue.close();
    List<String> lines = new ArrayList<>();

    LineChannel.read(Channels.newInputStream(pipe.source()), lines::add);

    assertThat(lines).hasSize(accepted);
  }
}
