package io.lifeboat.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** No socket is opened here. */
class BindingTest {
  @Test
  void replacesLoopbackHostWithReachableAddress() {
    assertThat(new Binding("localhost", 1, 2).reachableAt("192.0.2.7"))
        .isEqualTo(new Binding("192.0.2.7", 1, 2));
  }

  @Test
  void keepsAlreadyReachableAddress() {
    assertThat(new Binding("192.0.2.8", 1, 2).reachableAt("192.0.2.7").host())
        .isEqualTo("192.0.2.8");
    assertThat(Binding.LOOPBACK.reachableAt(Binding.LOOPBACK.resolvedHost()))
        .isEqualTo(Binding.LOOPBACK);
  }
}
