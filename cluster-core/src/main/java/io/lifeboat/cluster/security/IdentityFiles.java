package io.lifeboat.cluster.security;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.ExplainedIOException;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.TextFile;
import io.lifeboat.cluster.text.TextTooLongException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps identities as PEM files that only their owner can read. */
public record IdentityFiles(Path folder, SecureRandom keys) {
  private static final Duration LIFE = Duration.ofDays(90);

  /** Each node number adds this much, so that no two certificates expire together. */
  private static final Duration STAGGER = Duration.ofDays(7);

  /** A clock that is slightly wrong must not make a new certificate invalid. */
  static final Duration BACKDATED = Duration.ofHours(1);

  private static final String KEY = "PRIVATE KEY";
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final int PEM_LINE = 64;
  private static final int MAX_BYTES = 16 * 1024;

  public IdentityFiles(Path folder) {
    this(folder, new SecureRandom());
  }

  /**
   * The stored identity, or a new one if there is none or it has expired. A file that cannot be
   * read is never replaced.
   */
  public Identity loadOrRenew(String owner, int number, Instant now) throws IOException {
    Identity identity = loadOrCreate(owner, number, now);
    return identity.notAfter().isAfter(now) ? identity : renew(owner, number, now);
  }

  /** Like {@link #loadOrRenew}, but an identity that has expired stays. */
  Identity loadOrCreate(String owner, int number, Instant now) throws IOException {
    Path file = folder.resolve(owner + ".pem");
    if (Files.notExists(file)) {
      return renew(owner, number, now);
    }
    try (InputStream in = Files.newInputStream(file)) {
      String text = TextFile.read(in, MAX_BYTES);
      Identity identity = new Identity(pemSection(text, KEY), pemSection(text, CERTIFICATE));
      var _ = identity.privateKey();
      return identity;
    } catch (IllegalArgumentException | NotTextException | TextTooLongException e) {
      throw new ExplainedIOException(Explanation.KEY_FILE_DAMAGED.of(file), e);
    }
  }

  /**
   * Stores a new identity. The lifetime depends on the number, so that no two identities expire
   * together.
   */
  Identity renew(String owner, int number, Instant now) throws IOException {
    Identity identity =
        Identity.issue(
            owner, now.minus(BACKDATED), now.plus(LIFE).plus(STAGGER.multipliedBy(number)), keys);
    write(owner + ".pem", toPem(KEY, identity.key()) + toPem(CERTIFICATE, identity.certificate()));
    return identity;
  }

  /** Stores OWNER.key and OWNER.crt, as other programs expect them. */
  public void export(String owner, Identity identity) throws IOException {
    write(owner + ".key", toPem(KEY, identity.key()));
    write(owner + ".crt", toPem(CERTIFICATE, identity.certificate()));
  }

  private void write(String name, String text) throws IOException {
    // A temporary file is readable only by its owner from the start.
    Path next = Files.createTempFile(Files.createDirectories(folder), name, ".next");
    Files.writeString(next, text);
    Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String toPem(String name, String base64) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(
            name,
            Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'})
                .encodeToString(Base64.getDecoder().decode(base64)),
            name);
  }

  private static String pemSection(String text, String name) {
    Matcher found = Pattern.compile("-----BEGIN " + name + "-----([^-]*)").matcher(text);
    return found.find() ? found.group(1).replaceAll("\\s", "") : "";
  }

  /** The identities in a data directory. */
  public static IdentityFiles in(Path root) {
    return new IdentityFiles(root.resolve("identities"));
  }

  public IdentityFiles withKeysFrom(SecureRandom source) {
    return new IdentityFiles(folder, source);
  }

  /** Renews the stored identities of all nodes and the client, and returns their owners. */
  public List<NodeId> renewAll(Instant now) throws IOException {
    List<NodeId> owners =
        Stream.concat(NodeId.ALL.stream(), Stream.of(NodeId.CLIENT))
            .filter(node -> Files.exists(folder.resolve(node + ".pem")))
            .toList();
    for (NodeId owner : owners) {
      renew(owner.value(), owner.number(), now);
    }
    return owners;
  }
}
