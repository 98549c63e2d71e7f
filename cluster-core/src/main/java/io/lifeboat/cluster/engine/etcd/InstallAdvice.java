package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Says how to get etcd on a system. */
final class InstallAdvice {
  private static final Pattern DEBIAN = Pattern.compile("(?m)^ID(_LIKE)?=.*\\b(debian|ubuntu)\\b");

  /** Their package is older than 3.4. */
  private static final Pattern OLD_DEBIAN =
      Pattern.compile("CODENAME=\"?(buster|bullseye|focal|jammy)");

  /** The systems that derive from Fedora have no package. */
  private static final Pattern FEDORA = Pattern.compile("(?m)^ID=\"?fedora");

  private InstallAdvice() {}

  static Phrase forThisSystem() {
    return of(System.getProperty("os.name"), readRelease(), System.getProperty("user.name"));
  }

  static Phrase of(String system, String release, String user) {
    String sudo = user.equals("root") ? "" : "sudo ";
    if (system.startsWith("Mac")) {
      return Explanation.ETCD_MISSING_PACKAGE.of("brew install etcd");
    }
    if (DEBIAN.matcher(release).find() && !OLD_DEBIAN.matcher(release).find()) {
      return Explanation.ETCD_MISSING_PACKAGE.of(sudo + "apt install etcd-server etcd-client");
    }
    return FEDORA.matcher(release).find()
        ? Explanation.ETCD_MISSING_PACKAGE.of(sudo + "dnf install etcd")
        : Explanation.ETCD_MISSING.of();
  }

  private static String readRelease() {
    try {
      return Files.readString(Path.of("/etc/os-release"));
    } catch (IOException _) {
      return "";
    }
  }
}
