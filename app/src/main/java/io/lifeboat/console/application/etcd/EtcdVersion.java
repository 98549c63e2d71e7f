package io.lifeboat.console.application.etcd;

import io.lifeboat.console.application.state.ExternalState;
import io.lifeboat.console.application.text.EtcdMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of etcd 3, and what its tools can do. They are taken to be as old as the server. */
record EtcdVersion(int minor, int patch) {
  private static final Pattern NUMBERS = Pattern.compile("3\\.(\\d{1,3})\\.(\\d{1,4})");

  /** For a minor version, its first patch release with {@code --bump-revision}. */
  private static final Map<Integer, Integer> BUMPS_SINCE = Map.of(4, 27, 5, 10);

  /** For a minor version, the patch release that etcd's guide asks for before an upgrade. */
  private static final Map<Integer, Integer> UPGRADES_SINCE = Map.of(5, 32, 6, 11);

  private static final int FIRST_WITH_ETCDUTL = 5;
  private static final int FIRST_WITH_DOWNGRADE = 6;

  static Optional<EtcdVersion> parse(String version) {
    Matcher found = NUMBERS.matcher(version);
    return found.lookingAt()
        ? Optional.of(
            new EtcdVersion(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))))
        : Optional.empty();
  }

  /** That of the program with which the members started. */
  static Optional<EtcdVersion> atStart(ExternalState state) {
    return Optional.ofNullable(state.setUp()).flatMap(setUp -> parse(setUp.version()));
  }

  /** That of the oldest member. The cluster's own version lacks the patch release. */
  static Optional<EtcdVersion> running(ExternalState state) {
    return state.memberVersions().values().stream()
        .flatMap(version -> parse(version).stream())
        .min(Comparator.comparingInt(EtcdVersion::minor).thenComparingInt(EtcdVersion::patch))
        .or(() -> atStart(state));
  }

  boolean hasEtcdutl() {
    return minor >= FIRST_WITH_ETCDUTL;
  }

  /** Whether a restore has {@code --bump-revision} and {@code --mark-compacted}. */
  boolean canBumpRevision() {
    return patch >= BUMPS_SINCE.getOrDefault(minor, 0);
  }

  /** The way back from the next minor version, and a warning if this release is too old for it. */
  List<Text> upgradeAdvice() {
    String series = "3." + minor;
    String own = series + "." + patch;
    String next = "3." + (minor + 1);
    int asked = UPGRADES_SINCE.getOrDefault(minor, 0);
    Text wayBack =
        minor + 1 >= FIRST_WITH_DOWNGRADE
            ? Text.of(EtcdMsg.BACK_BY_DOWNGRADE, own, next, series)
            : Text.of(EtcdMsg.BACK_BY_SNAPSHOT, own, next);
    return patch >= asked
        ? List.of(wayBack)
        : List.of(wayBack, Text.of(EtcdMsg.PATCH_TOO_OLD, own, next, series + "." + asked));
  }
}
