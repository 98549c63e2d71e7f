package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Plays the drill with the commands that its story prints, on real etcd with the real etcdctl. */
@Tag("slow")
@Tag("exclusive")
@Timeout(600)
@NeedsTiming
class LostLockDrillTest {
  private static final Drill DRILL = BuiltInDrills.load("etcd-lost-lock");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path home;

  @BeforeAll
  static void requireEtcd() {
    Optional<Phrase> missing = CommandSupport.of(EngineKind.ETCD).unavailableReason();
    assumeTrue(missing.isEmpty(), missing::toString);
  }

  /** A command of etcdctl finds no function of the shell, and its loop must end with the test. */
  private Debrief play(String lastStep) throws Exception {
    return TerminalPlay.play(
        DRILL,
        List.of(
            "unset ETCDCTL_ENDPOINTS; mkdir bin; PATH=$PWD/bin:$PATH",
            "echo '[ -e stop-$2 ] && exec kill $PPID; exec \"$JAVA\" -XX:TieredStopAtLevel=1"
                + " io.lifeboat.console.Launcher \"$@\"' > bin/lifeboat; chmod +x bin/lifeboat",
            "A= B=; trap 'touch stop-a stop-b; kill -9 $A $B 2>/dev/null || true' EXIT",
            "if lifeboat task ready; then exit 1; fi",
            DRILL.solution().get(0),
            "A=$!; retry lifeboat task ready",
            DRILL.solution().get(1),
            "B=$!; until lifeboat task | grep -q 'Name the cause'; do sleep 1; done",
            "lifeboat task answer node-frozen n1",
            "lifeboat member kill n1; lifeboat member start n1",
            "until lifeboat task | grep -q 'still accepting stale writes'; do sleep 1; done",
            lastStep,
            TerminalPlay.FINISH_AT_ONCE),
        false,
        home);
  }

  @Test
  void stoppingFormerHolderPasses() throws Exception {
    Debrief debrief = play("touch stop-a; until lifeboat task | grep -q 'assed'; do sleep 1; done");

    assertThat(debrief.score().percent()).isEqualTo(100);
    assertThat(debrief.score().passed()).isTrue();
  }

  @Test
  void repairingOnlyTheStoreFails() throws Exception {
    assertThat(play("sleep 8").score().passed()).isFalse();
  }
}
