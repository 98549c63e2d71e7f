package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MemberSettings;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Runs the real etcdctl against one member of a play's cluster. */
record Etcdctl(OracleWitness witness) {
  Fact.MembersSetUp setUp() {
    return witness.all(Fact.MembersSetUp.class).getLast();
  }

  MemberSettings member(NodeId node) {
    return setUp().nodes().stream()
        .filter(each -> each.node().equals(node))
        .findAny()
        .orElseThrow();
  }

  /** The output; empty if the command failed. */
  Optional<String> run(NodeId node, String... words) {
    String url = member(node).clientUrl();
    List<String> program =
        new ArrayList<>(List.of("etcdctl", "--command-timeout=3s", "--endpoints=" + url));
    if (url.startsWith("https:")) {
      // The oracle must also read a member whose certificate has expired.
      String client = setUp().directory() + "/pki/client";
      program.addAll(
          List.of(
              "--insecure-skip-tls-verify",
              "--cert=" + client + ".crt",
              "--key=" + client + ".key"));
    }
    return execute(program, words);
  }

  /** Works on files. Before etcd 3.5, etcdctl does that too. */
  Optional<String> runOffline(String... words) {
    return execute(
        List.of("/bin/sh", "-c", "exec \"$(command -v etcdutl || echo etcdctl)\" \"$@\"", "sh"),
        words);
  }

  private static Optional<String> execute(List<String> program, String... words) {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(program.stream(), Stream.of(words)).toList())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.onExit().join().exitValue() == 0 ? Optional.of(output) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The member's own copy, which it has without a quorum too. */
  Optional<Map<String, String>> readAll(NodeId node) {
    return run(node, "get", "", "--prefix", "--consistency=s", "-w", "json")
        .map(json -> {
          Map<String, String> copy = new TreeMap<>();
          for (JsonNode entry : JsonMappers.ONE_LINE.readTree(json).path("kvs")) {
            copy.put(decode(entry.path("key")), decode(entry.path("value")));
          }
          return copy;
        });
  }

  private static String decode(JsonNode text) {
    return new String(Base64.getDecoder().decode(text.asString("")), StandardCharsets.UTF_8);
  }
}
