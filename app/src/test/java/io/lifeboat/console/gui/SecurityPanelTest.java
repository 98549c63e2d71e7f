package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Access;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import org.junit.jupiter.api.Test;

class SecurityPanelTest extends GuiTest {
  @Test
  void buttonsTurnEncryptionOnAndOff() throws Exception {
    open(new EmbeddedCluster(ClusterConfig.defaults(7).withSize(1)), 1_440, 900);
    awaitLeader(NodeId.of(1));
    openByPalette("Security");
    await("the offer", () -> isThere("security-turn-on"));
    assertThat(isThere("action-renew-certificates")).isFalse();

    click("security-turn-on");

    await(
        "a certificate",
        () -> isThere("connections-of-n1") && textOf("connections-of-n1").equals("accepted"));
    assertThat(isThere("security-turn-on")).isFalse();

    openByPalette("Turn off encryption");

    await("the offer again", () -> isThere("security-turn-on"));
    assertThat(state().degradation().tolerance()).isEqualTo(ToleranceLevel.MEDIUM);
  }

  @Test
  void longestPreviewIsShownInFull() throws Exception {
    open(
        new EmbeddedCluster(
            ClusterConfig.defaults(7).withSize(3).withTolerance(ToleranceLevel.HIGH)),
        1_000,
        700);
    openByPalette("Security");
    await("a certificate", () -> textOf("connections-of-n1").equals("accepted"));

    hover("action-turn-off-encryption");

    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }

  @Test
  void operatorCanRenewButNotBreakCertificates() throws Exception {
    open(
        new EmbeddedCluster(
            ClusterConfig.defaults(7)
                .withSize(1)
                .withTolerance(ToleranceLevel.HIGH)
                .withAccess(Access.FULL.withRole(AccessRole.OPERATOR))),
        1_440,
        900);
    awaitLeader(NodeId.of(1));
    openByPalette("Security");
    await("a certificate", () -> textOf("connections-of-n1").equals("accepted"));
    String before = onFx(() -> textOf("fingerprint-of-n1"));
    assertThat(onFx(() -> find("action-replace-key").isDisabled())).isTrue();
    click("action-renew-certificates");
    await("another certificate", () -> !textOf("fingerprint-of-n1").equals(before));
  }
}
