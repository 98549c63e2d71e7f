package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.LinkTraffic;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.MessageRates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Marks of messages: a bounded sample, each period once. */
class ParticleFieldTest {
  private final ParticleField field = new ParticleField(1);

  private static MessageRates traffic(long number, long messages, long lost) {
    List<LinkTraffic> links = new ArrayList<>();
    for (int from = 1; from <= 9; from++) {
      for (int to = 1; to <= 9; to++) {
        if (from != to) {
          links.add(
              new LinkTraffic(
                  NodeId.of(from),
                  NodeId.of(to),
                  Map.of(MessageKind.APPEND, messages),
                  lost,
                  null,
                  null));
        }
      }
    }
    return new MessageRates(number, 250, links);
  }

  @Test
  void ignoresDuplicatePeriod() {
    field.addTraffic(traffic(1, 1, 0));
    field.addTraffic(traffic(1, 1, 0));

    assertThat(field.particles()).hasSize(72);
  }

  @Test
  void pausedReplayNeedsNoFrames() {
    field.addTraffic(traffic(1, 1, 0));
    field.advance(5, 0);

    assertThat(field.particles()).hasSize(72);
    assertThat(field.isMoving(0)).isFalse();
    assertThat(field.isMoving(0.25)).isTrue();
  }

  @Test
  void capsParticlesRegardlessOfMessageCount() {
    for (int period = 1; period <= 20; period++) {
      field.addTraffic(traffic(period, 10_000, 0));
    }

    assertThat(field.particles()).hasSizeLessThanOrEqualTo(ParticleField.CAPACITY);
  }

  @Test
  void particlesArriveAndDisappear() {
    field.addTraffic(traffic(1, 1, 0));
    for (int frame = 0; frame < 120; frame++) {
      field.advance(1 / 60.0, 1);
    }

    assertThat(field.particles()).isEmpty();
  }

  @Test
  void lostMessageStopsAtGap() {
    field.addTraffic(traffic(1, 1, 1));

    assertThat(field.particles())
        .allMatch(particle -> particle.lost && particle.endProgress() < 0.5);
  }

  @Test
  void deadNodeNeitherSendsNorReceives() {
    field.addTraffic(traffic(1, 1, 0));
    field.update(Facts.healthy(9).killed(1).state());
    assertThat(field.particles())
        .hasSize(56)
        .noneMatch(mark -> mark.from.equals(NodeId.of(1)) || mark.to.equals(NodeId.of(1)));
  }

  @Test
  void voteReachesCandidateOnceInSlowMotion() {
    Facts facts = Facts.healthy(5).killed(1).asks(2, 3, MessageKind.VOTE, 2);
    field.update(facts.state());
    field.update(facts.answers(2, 3, MessageKind.VOTE, 2, true).state());
    field.update(facts.state());
    assertThat(field.particles())
        .extracting(mark -> mark.from + ">" + mark.to)
        .containsExactly("n3>n2");

    field.advance(2, 0.001);
    assertThat(field.particles()).isEmpty();
  }
}
