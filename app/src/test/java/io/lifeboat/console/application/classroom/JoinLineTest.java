package io.lifeboat.console.application.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinLineTest {
  private static final JoinLine LINE =
      new JoinLine("192.168.1.20", 7420, "K7QF2M9X4TBA8W1D", "3HN5XR0P");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "192.168.1.20:7420/K7QF-2M9X-4TBA-8W1D/3HN5-XR0P",
        "  lifeboat join 192.168.1.20:7420/K7QF-2M9X-4TBA-8W1D/3HN5-XR0P\r\n",
        ".\\lifeboat.cmd join “192.168.1.20:7420/K7QF-2M9X-4TBA-8W1D/3HN5-XR0P” --name Ada",
        "192.168.1.20:7420 / k7qf 2m9x 4tba 8wld / 3hn5–xrop",
        "１９２。168。1。20：7420／K7QF2M9X4TBA8WID／3HN5XR0P",
      })
  void readsLineAsPeopleCopyIt(String typed) {
    assertThat(JoinLine.isIntended(typed)).isTrue();
    assertThat(JoinLine.parse(typed)).contains(LINE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "192.168.1.20:7420",
        "192.168.1.20:7420/K7QF-2M9X-4TBA-8W1D",
        "192.168.1.20:7420/K7QF-2M9X-4TBA/3HN5-XR0P",
        "192.168.1.20:74200/K7QF-2M9X-4TBA-8W1D/3HN5-XR0P",
        "192.168.1.20:7420/K7QF-2M9X-4TBA-8W1D/3HN5-XR0U",
      })
  void refusesIncompleteLine(String typed) {
    assertThat(JoinLine.isIntended(typed)).isTrue();
    assertThat(JoinLine.parse(typed)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"teacher", "ada@10.0.0.1", "ssh://teacher:2222", "fe80::1", "::1"})
  void leavesHostsToSsh(String host) {
    assertThat(JoinLine.isIntended(host)).isFalse();
  }

  @Test
  void addressAloneMovesLine() {
    JoinLine line = JoinLine.parse("10.0.0.4:7420/K7QF-2M9X-4TBA-8WCD/3HN5-XR0P").orElseThrow();

    assertThat(line.movedTo(" 10。0.0.5 ")).contains(line.at("10.0.0.5", 7420));
    assertThat(line.movedTo("10.0.0.5:7500")).contains(line.at("10.0.0.5", 7500));
    assertThat(line.movedTo("10.0.0.5:7500/K7QF")).isEmpty();
    assertThat(line.movedTo("")).isEmpty();
  }

  @Test
  void keepsSecretOutOfLogs() {
    assertThat(LINE).hasToString("192.168.1.20:7420");
  }

  @Property(tries = 200)
  void readsEveryLineItWrites(
      @ForAll @Size(32) byte[] hash,
      @ForAll @IntRange(min = 1, max = 65_535) int port,
      @ForAll boolean version6) {
    JoinLine line =
        new JoinLine(
            version6 ? "fd00:0:0:0:0:0:0:1" : "10.0.0.1",
            port,
            JoinLine.shorten(HexFormat.of().formatHex(hash)),
            JoinLine.shorten(HexFormat.of().formatHex(hash, 10, 30)).substring(8));

    assertThat(JoinLine.parse(line.command())).contains(line);
  }

  @Test
  void commandQuotesBracketsOfIpv6Address() {
    JoinLine line = LINE.at("2001:db8::1", 7420);

    assertThat(line.command()).isEqualTo("lifeboat join \"" + line.text() + "\"");
    assertThat(JoinLine.parse(line.command())).contains(line);
  }

  @Property(tries = 500)
  void acceptsOnlyWhatItWouldWrite(@ForAll String anything) {
    JoinLine.parse(anything)
        .ifPresent(line -> assertThat(JoinLine.parse(line.text())).contains(line));
  }
}
