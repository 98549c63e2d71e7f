package io.lifeboat.cluster.engine.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lifeboat.cluster.model.MessageKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class RaftStreamTest {
  /** Type append, to 2, from 1, term 7, log term 7, index 40, one entry of two bytes, commit 39. */
  private static final byte[] APPEND =
      HexFormat.of().parseHex("0803100218012007280730283a02aabb4027");

  private static byte[] stream(List<Integer> entryCounts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(2);
    out.writeLong(APPEND.length);
    out.write(APPEND);
    for (int entries : entryCounts) {
      out.write(0);
      out.write(1);
      out.writeLong(entries);
      for (int i = 0; i < entries; i++) {
        out.writeLong(i * 50L);
        out.write(new byte[i * 50]);
      }
      out.writeLong(41);
    }
    return bytes.toByteArray();
  }

  @Property(tries = 100)
  void shortenedAppendStandsAloneAfterFraming(
      @ForAll @Size(max = 30) List<@IntRange(max = 9) Integer> entryCounts) throws IOException {
    RaftStream stream = new RaftStream(new ByteArrayInputStream(stream(entryCounts)), true);
    assertThat(stream.read().lastIndex()).isEqualTo(41);

    long index = 41;
    for (int entries : entryCounts) {
      assertThat(stream.frame(stream.read())).containsExactly(0);
      RaftMessage alone =
          new RaftStream(new ByteArrayInputStream(stream.frame(stream.read())), true).read();
      assertThat(List.of(alone.kind(), alone.term(), alone.index(), alone.entries()))
          .containsExactly(MessageKind.APPEND, 7L, index, entries);
      index += entries;
    }
  }

  @Property(tries = 500)
  void arbitraryBytesAreParsedOrRefused(@ForAll @Size(max = 40) byte[] bytes) {
    assertThat(catchThrowable(() -> RaftMessage.parse(bytes)))
        .matches(error -> error == null || error instanceof IOException);
  }

  @Example
  void heartbeatFromMemberZeroOnlyKeepsConnectionAlive() throws IOException {
    assertThat(RaftMessage.parse(HexFormat.of().parseHex("080810001800")).type()).isZero();
    assertThat(RaftMessage.parse(HexFormat.of().parseHex("080810021801")).kind())
        .isEqualTo(MessageKind.HEARTBEAT);
  }

  @Example
  void chunkedBodyEndsAfterItsTrailers() throws IOException {
    InputStream in =
        new ByteArrayInputStream(
            "HTTP/1.1 400 Bad\r\ntransfer-encoding: chunked\r\n\r\n2\r\nab\r\n1\r\nc\r\n0\r\nA: b\r\n\r\nnext"
                .getBytes(StandardCharsets.US_ASCII));
    Http.Head head = Http.Head.read(in);

    assertThat(head.subject()).isEqualTo("400");
    assertThat(head.body(in).readAllBytes()).asString(StandardCharsets.US_ASCII).isEqualTo("abc");
    assertThat(in).hasContent("next");
  }
}
