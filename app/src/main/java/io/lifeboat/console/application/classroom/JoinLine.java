package io.lifeboat.console.application.classroom;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The line on the board: {@code 192.168.1.20:7420/K7QF-2M9X-4TBA-8WCD/3HN5-XR0P}. People copy it by
 * hand, so its codes use Crockford's Base32, in which case and look-alike letters do not matter.
 *
 * @param fingerprint the first 80 bits of the SHA-256 of the instructor's certificate
 * @param secret 40 random bits, which can only be guessed by asking the instructor's console
 */
public record JoinLine(String host, int port, String fingerprint, String secret) {
  private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  private static final int BITS_PER_CHAR = 5;
  private static final int FINGERPRINT_CHARS = 16;
  private static final int SECRET_CHARS = 8;
  private static final int MAX_CHARS = 400;
  private static final int LAST_PORT = 65_535;
  private static final Pattern COMMAND = Pattern.compile("(?i)^.*?\\bjoin\\s+|\\s--[a-z].*$");
  private static final Pattern FORM =
      Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+]):(\\d{1,5})/([^/]+)/([^/]+)/?");

  /** Whether a text is meant as such a line rather than as a host for ssh. */
  public static boolean isIntended(String text) {
    return !text.strip().startsWith("ssh://") && normalize(text).matches("(?s).*/.*|[^:]+:\\d+");
  }

  /** Reads a line, with or without the command around it. */
  public static Optional<JoinLine> parse(String text) {
    if (text.length() > MAX_CHARS) {
      return Optional.empty();
    }
    String bare = COMMAND.matcher(normalize(text)).replaceAll("");
    Matcher parts = FORM.matcher(bare.replaceAll("[\\s\"'`\\p{Pi}\\p{Pf}\\p{Cf}]", ""));
    if (!parts.matches()) {
      return Optional.empty();
    }
    JoinLine line =
        new JoinLine(
            parts.group(1).replaceAll("[\\[\\]]", ""),
            Integer.parseInt(parts.group(2)),
            readCode(parts.group(3)),
            readCode(parts.group(4)));
    boolean valid =
        line.port > 0
            && line.port <= LAST_PORT
            && isCode(line.fingerprint, FINGERPRINT_CHARS)
            && isCode(line.secret, SECRET_CHARS);
    return valid ? Optional.of(line) : Optional.empty();
  }

  /** This line at the address in a text such as {@code 10.0.0.5} or {@code 10.0.0.5:7420}. */
  Optional<JoinLine> movedTo(String address) {
    String codes = "/" + fingerprint + "/" + secret;
    return address.contains("/") || !normalize(address).matches(".*[.:].*")
        ? Optional.empty()
        : parse(address + codes).or(() -> parse(address + ":" + port + codes));
  }

  JoinLine at(String otherHost, int otherPort) {
    return new JoinLine(otherHost, otherPort, fingerprint, secret);
  }

  /** A Chinese input method types full-width characters. */
  private static String normalize(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).replace('。', '.').strip();
  }

  private static String readCode(String typed) {
    return typed
        .toUpperCase(Locale.ROOT)
        .replaceAll("\\p{Pd}", "")
        .replace('O', '0')
        .replaceAll("[IL]", "1");
  }

  private static boolean isCode(String code, int length) {
    return code.length() == length && code.chars().allMatch(each -> ALPHABET.indexOf(each) >= 0);
  }

  /** The code for a certificate with this SHA-256, in hexadecimal. */
  static String shorten(String sha256) {
    return encode(
        new BigInteger(sha256.substring(0, FINGERPRINT_CHARS * BITS_PER_CHAR / 4), 16),
        FINGERPRINT_CHARS);
  }

  static String randomSecret() {
    return encode(new BigInteger(SECRET_CHARS * BITS_PER_CHAR, new SecureRandom()), SECRET_CHARS);
  }

  private static String encode(BigInteger bits, int length) {
    StringBuilder code = new StringBuilder();
    for (int i = length - 1; i >= 0; i--) {
      code.append(
          ALPHABET.charAt(bits.shiftRight(i * BITS_PER_CHAR).intValue() & (ALPHABET.length() - 1)));
    }
    return code.toString();
  }

  public String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** The line without the command. */
  public String text() {
    return address() + "/" + group(fingerprint) + "/" + group(secret);
  }

  /** What a trainee types. zsh would take the brackets of an IPv6 address for a pattern. */
  public String command() {
    return "lifeboat join " + (host.contains(":") ? '"' + text() + '"' : text());
  }

  private static String group(String code) {
    return code.replaceAll("(.{4})(?=.)", "$1-");
  }

  /** Leaves the secret out, so that it cannot get into a log. */
  @Override
  public String toString() {
    return address();
  }
}
