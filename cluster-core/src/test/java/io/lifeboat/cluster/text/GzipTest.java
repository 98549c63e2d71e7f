package io.lifeboat.cluster.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipTest {
  private static final byte[] TEXT =
      IntStream.range(0, 500)
          .mapToObj(i -> "line " + i * i + "\n")
          .collect(Collectors.joining())
          .getBytes(UTF_8);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_531, 65_532, 200_000})
  void otherReadersSkipAttachment(int length, @TempDir Path folder) throws IOException {
    byte[] attachment = new byte[length];
    new Random(1).nextBytes(attachment);
    Path file = Files.write(folder.resolve("any"), pack(TEXT, attachment));

    assertThat(Gzip.attachment(file)).isEqualTo(attachment);
    try (InputStream own = Gzip.open(file);
        InputStream other = new GZIPInputStream(Files.newInputStream(file))) {
      assertThat(own.readAllBytes()).isEqualTo(TEXT);
      assertThat(other.readAllBytes()).isEqualTo(TEXT);
    }
  }

  @Test
  void readsHeaderWithFileName() throws IOException {
    byte[] fromGnuGzip = Base64.getDecoder().decode("H4sICCVJOWsAA2EudHh0AMtIzcnJ5wIAIDA6NgYAAAA=");
    try (GzipInput in = input(fromGnuGzip)) {
      assertThat(in.readAllBytes()).asString(UTF_8).isEqualTo("hello\n");
      assertThat(in.end()).isEqualTo(GzipInput.End.WHOLE);
    }
  }

  @Test
  void everyCutGivesStartOfContent() throws IOException {
    byte[] packed = pack(TEXT, new byte[3]);
    for (int length = 0; length < packed.length; length++) {
      try (GzipInput in = input(Arrays.copyOf(packed, length))) {
        byte[] read = in.readAllBytes();
        assertThat(read).isEqualTo(Arrays.copyOf(TEXT, read.length));
        assertThat(in.end()).isEqualTo(GzipInput.End.CUT_SHORT);
      }
    }
  }

  @Test
  void changedContentIsNeverCalledWhole() throws IOException {
    byte[] packed = pack(TEXT, new byte[0]);
    for (int at = 0; at < packed.length; at++) {
      byte[] changed = packed.clone();
      changed[at] ^= 0x10;
      try (GzipInput in = input(changed);
          GzipInput measured = input(changed)) {
        byte[] read = in.readAllBytes();
        assertThat(measured.measure(Long.MAX_VALUE)).isEqualTo(read.length);
        assertThat(in.end() != GzipInput.End.WHOLE || Arrays.equals(read, TEXT)).isTrue();
      }
    }
  }

  @Test
  void readsManyEmptyMembersAndPadding() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    byte[] empty = pack(new byte[0], new byte[0]);
    IntStream.range(0, 100_000).forEach(_ -> packed.writeBytes(empty));
    packed.writeBytes(pack(TEXT, new byte[0]));
    packed.writeBytes(new byte[512]);

    try (GzipInput in = input(packed.toByteArray())) {
      assertThat(in.readAllBytes()).isEqualTo(TEXT);
      assertThat(in.end()).isEqualTo(GzipInput.End.WHOLE);
    }
  }

  @Test
  void measuringStopsAtLimit() throws IOException {
    try (GzipInput in = input(pack(new byte[3 << 20], new byte[0]))) {
      assertThatThrownBy(() -> in.measure(1 << 20))
          .hasMessage("it is larger than 1 MB when unpacked");
      assertThat(in.readAllBytes().length).isGreaterThan(1 << 20);
    }
  }

  private static GzipInput input(byte[] packed) {
    return new GzipInput(new ByteArrayInputStream(packed));
  }

  private static byte[] pack(byte[] content, byte[] attachment) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Gzip.write(new ByteArrayInputStream(content), attachment, out);
    return out.toByteArray();
  }
}
