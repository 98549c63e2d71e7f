package io.lifeboat.cluster.security;

import io.lifeboat.cluster.text.JsonMappers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The result of verifying an audit log.
 *
 * @param line the first line that fails verification, or the number of lines if none does
 * @param signer the fingerprint of the certificate in the first line
 */
public record AuditCheck(Result result, int line, String signer) {
  private static final Logger LOG = LoggerFactory.getLogger(AuditCheck.class);

  private static final Pattern LINE_END =
      Pattern.compile("\"(?:previous\":\"[0-9a-f]*|signature\":\"[0-9a-f]+)\"}");

  /** The possible results of a check. */
  public enum Result {
    INTACT,
    /** A line was changed, added or removed. */
    BROKEN,
    /** The signature is missing, so the log proves nothing: anyone can compute a chain. */
    NOT_CLOSED,
    NOT_AN_AUDIT_LOG
  }

  public static AuditCheck of(String text) {
    List<String> all = text.stripTrailing().lines().toList();
    boolean cut = !all.isEmpty() && isTruncated(all.getLast());
    if (!(cut && all.size() == 1 && all.getFirst().startsWith("{\"time\":"))
        && all.stream().limit(2).noneMatch(line -> parse(line).has(AuditFile.PREVIOUS))) {
      return new AuditCheck(Result.NOT_AN_AUDIT_LOG, 1, "");
    }
    List<String> lines = cut ? all.subList(0, all.size() - 1) : all;
    String previous = "";
    for (int i = 0; i < lines.size(); i++) {
      JsonNode line = parse(lines.get(i));
      if (!line.has(AuditFile.PREVIOUS)
          || !field(line, AuditFile.PREVIOUS).equals(previous)
          || (line.has(AuditFile.SIGNATURE) && i < all.size() - 1)) {
        return new AuditCheck(Result.BROKEN, i + 1, "");
      }
      previous = AuditFile.hash(lines.get(i));
    }
    return cut ? new AuditCheck(Result.NOT_CLOSED, lines.size(), "") : verifySignature(lines);
  }

  /** Whether this is the start of a line, without the hash or the signature that ends each. */
  private static boolean isTruncated(String line) {
    return line.startsWith("{") && parse(line).isEmpty() && !LINE_END.matcher(line).find();
  }

  private static AuditCheck verifySignature(List<String> lines) {
    JsonNode last = parse(lines.getLast());
    if (!last.has(AuditFile.SIGNATURE)) {
      return new AuditCheck(Result.NOT_CLOSED, lines.size(), "");
    }
    String chain = field(last, AuditFile.PREVIOUS);
    String signed = field(last, AuditFile.SIGNATURE);
    try {
      X509Certificate certificate =
          Identity.x509(field(parse(lines.getFirst()), AuditFile.CERTIFICATE));
      Signature signature = Signature.getInstance(Identity.SIGNATURE);
      signature.initVerify(certificate);
      signature.update(chain.getBytes(StandardCharsets.UTF_8));
      if (signature.verify(HexFormat.of().parseHex(signed))
          && lines.getLast().equals(AuditFile.closingLine(chain, signed))) {
        return new AuditCheck(
            Result.INTACT, lines.size(), Credentials.PeerCertificate.of(certificate).fingerprint());
      }
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      LOG.debug("The signature cannot be read", e);
    }
    return new AuditCheck(Result.BROKEN, lines.size(), "");
  }

  private static String field(JsonNode line, String name) {
    return line.path(name).isString() ? line.path(name).asString() : "?";
  }

  private static JsonNode parse(String line) {
    try {
      return JsonMappers.ONE_LINE.readTree(line);
    } catch (JacksonException e) {
      LOG.debug("A line is not JSON", e);
      return JsonMappers.ONE_LINE.createObjectNode();
    }
  }
}
