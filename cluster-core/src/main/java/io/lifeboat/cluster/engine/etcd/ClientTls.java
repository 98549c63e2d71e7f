package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TroubleSign;
import io.lifeboat.cluster.security.AddressBook;
import io.lifeboat.cluster.security.CertificateAuthority;
import io.lifeboat.cluster.security.Identity;
import io.lifeboat.cluster.security.IdentityFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS with client certificates on the members' client ports. etcd reads its files for each new
 * connection, so a user installs a certificate by replacing them. Thread-safe.
 */
final class ClientTls implements ExternalCluster.Certificates {
  private static final Logger LOG = LoggerFactory.getLogger(ClientTls.class);
  private static final int HANDSHAKE_MS = 1_500;
  private static final int MAX_FILE_BYTES = 64 * 1024;
  private static final String EXTENSIONS =
      "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n";
  private static final DateTimeFormatter OPENSSL_TIME =
      DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss yyyy 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** The signatures that etcdctl accepts. Java also takes SHA-1, SHA-224 and SHA-3. */
  private static final Pattern SIGNATURES =
      Pattern.compile("SHA(256|384|512)with(ECDSA|RSA)|Ed25519");

  private final IdentityFiles files;
  private final OutputSampler outputs;
  private final CertificateAuthority authority;
  private final SSLContext client;
  private final Set<NodeId> enrolled = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> refused = ConcurrentHashMap.newKeySet();
  private final Map<NodeId, Certificate> accepted = new ConcurrentHashMap<>();
  private final Map<NodeId, Certificate> expiring = new ConcurrentHashMap<>();

  /** Creates a new authority. Nothing that etcd stores depends on the one before. */
  ClientTls(Path root, OutputSampler outputs) throws IOException {
    this.files = new IdentityFiles(root.resolve("pki"));
    this.outputs = outputs;
    try {
      this.authority = new CertificateAuthority("etcd-ca", Instant.now());
      Identity own = authority.issueAt(NodeId.CLIENT.value(), Instant.now());
      this.client = authority.contextOf(own);
      files.export(NodeId.CLIENT.value(), own);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
    files.export("ca", authority.identity());
    Files.writeString(file("member.ext"), EXTENSIONS);
  }

  private Path file(String name) {
    return files.folder().resolve(name);
  }

  /** The flags of a member, which gets its certificate before its first start. */
  List<String> enrol(NodeId node, EtcdProgram program) throws IOException {
    if (!enrolled.contains(node)) {
      renew(node);
    }
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--client-cert-auth",
                "--trusted-ca-file=" + file("ca.crt"),
                "--cert-file=" + file(node + ".crt"),
                "--key-file=" + file(node + ".key")));
    // Since 3.5, the gateway of the plain port may reach its own server through the TLS port.
    if (program.minor() >= 5) {
      flags.add("--client-cert-file=" + file("client.crt"));
      flags.add("--client-key-file=" + file("client.key"));
    }
    return flags;
  }

  @Override
  public void expireIn(NodeId node, long seconds) throws IOException {
    Identity identity = authority.issueUntil(node.value(), Instant.now().plusSeconds(seconds));
    expiring.put(node, identity.x509());
    install(node, identity);
  }

  @Override
  public void renew(NodeId node) throws IOException {
    install(node, authority.issueAt(node.value(), Instant.now()));
    refused.remove(node);
  }

  private void install(NodeId node, Identity identity) throws IOException {
    files.export(node.value(), identity);
    enrolled.add(node);
  }

  @Override
  public boolean isReplaced(NodeId node) {
    Certificate served = accepted.get(node);
    return served != null
        && !served.equals(expiring.get(node))
        && read(node).filter(served::equals).isPresent();
  }

  /** Whether the last handshake that came to an end has failed. */
  boolean isRefused(NodeId node) {
    return refused.contains(node);
  }

  /**
   * Connects as a new client would. An open connection would outlast the certificate. It blocks.
   */
  void shakeHands(NodeId node, int port) {
    try (Socket plain = Http.connect(port);
        SSLSocket socket =
            (SSLSocket) client.getSocketFactory().createSocket(plain, EtcdPorts.HOST, port, true)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(HANDSHAKE_MS);
      socket.startHandshake();
      Certificate[] chain = socket.getSession().getPeerCertificates();
      socket.getSession().invalidate();
      for (Certificate each : chain) {
        String signature = ((X509Certificate) each).getSigAlgName();
        if (!SIGNATURES.matcher(signature).matches()) {
          throw new SSLException("etcdctl refuses " + signature);
        }
      }
      accepted.put(node, chain[0]);
      refused.remove(node);
    } catch (IOException e) {
      LOG.debug("No handshake with {}: {}", node, e.toString());
      // A member that ends or hangs meanwhile says nothing about its certificate.
      if (e instanceof SSLException && !(e.getCause() instanceof IOException)) {
        accepted.remove(node);
        refused.add(node);
        sampleEndDate(node);
      }
    }
  }

  private Optional<Instant> expiredAt(NodeId node) {
    return read(node)
        .map(certificate -> certificate.getNotAfter().toInstant())
        .filter(Instant.now()::isAfter);
  }

  private void sampleEndDate(NodeId node) {
    expiredAt(node)
        .ifPresent(end ->
            outputs.offer(
                node,
                TroubleSign.EXPIRED_CERTIFICATE,
                "openssl x509 -noout -enddate -in " + OutputSampler.pathOf("pki/" + node + ".crt"),
                () -> List.of("notAfter=" + OPENSSL_TIME.format(end))));
  }

  Fact.Certificates describe(List<NodeId> members) {
    return new Fact.Certificates(
        Stream.concat(members.stream(), Stream.of(NodeId.CLIENT))
            .flatMap(node ->
                read(node).map(each -> AddressBook.describe(node, each, Instant.now())).stream())
            .toList(),
        members.stream()
            .filter(node -> isRefused(node) || expiredAt(node).isPresent())
            .flatMap(
                node -> Stream.of(new Link(NodeId.CLIENT, node), new Link(node, NodeId.CLIENT)))
            .toList(),
        Map.of());
  }

  private Optional<X509Certificate> read(NodeId owner) {
    try (InputStream in = Files.newInputStream(file(owner + ".crt"))) {
      return Optional.of(
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(in.readNBytes(MAX_FILE_BYTES))));
    } catch (IOException | GeneralSecurityException e) {
      LOG.debug("{} has no readable certificate: {}", owner, e.toString());
      return Optional.empty();
    }
  }
}
