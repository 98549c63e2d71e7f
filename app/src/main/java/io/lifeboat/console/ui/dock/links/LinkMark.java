package io.lifeboat.console.ui.dock.links;

import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.console.application.state.LinkState;
import io.lifeboat.console.application.text.NemesisMsg;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * A fault in one direction of a link. Each has a word for the ring and an icon for the matrix, so
 * colour is never the only cue.
 */
public enum LinkMark {
  CUT(NemesisMsg.MARK_CUT),
  HELD(NemesisMsg.MARK_HELD),
  LOSSY(NemesisMsg.MARK_LOSSY),
  DELAYED(NemesisMsg.MARK_DELAYED),
  SLOW(NemesisMsg.MARK_SLOW),
  DUPLICATED(NemesisMsg.MARK_DUPLICATED),
  REORDERED(NemesisMsg.MARK_REORDERED);

  private final NemesisMsg message;

  LinkMark(NemesisMsg message) {
    this.message = message;
  }

  Ikon icon() {
    return switch (this) {
      case CUT -> MaterialDesignC.CONTENT_CUT;
      case HELD -> MaterialDesignP.PAUSE;
      case LOSSY -> MaterialDesignE.EMAIL_REMOVE_OUTLINE;
      case DELAYED -> MaterialDesignC.CLOCK_OUTLINE;
      case SLOW -> MaterialDesignS.SPEEDOMETER_SLOW;
      case DUPLICATED -> MaterialDesignC.CONTENT_COPY;
      case REORDERED -> MaterialDesignS.SHUFFLE_VARIANT;
    };
  }

  /** The fault in a word. */
  public NemesisMsg message() {
    return message;
  }

  /** Whether messages are lost or held. */
  public boolean isSevere() {
    return this == CUT || this == HELD || this == LOSSY;
  }

  public String styleClass() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** All marks of a link; empty if it is healthy. */
  public static Set<LinkMark> of(LinkState link) {
    EnumSet<LinkMark> marks = EnumSet.noneOf(LinkMark.class);
    if (link.cut()) {
      marks.add(CUT);
    }
    for (LinkDisturbance disturbance : link.disturbances()) {
      if (disturbance.hold()) {
        marks.add(HELD);
      }
      addMarks(marks, disturbance.effect());
    }
    return Collections.unmodifiableSet(marks);
  }

  private static void addMarks(Set<LinkMark> marks, LinkEffect effect) {
    if (effect.cut()) {
      // A cut that affects only some message kinds leaves the link up but loses those messages.
      marks.add(LOSSY);
    }
    if (effect.delayMs() > 0 || effect.jitterMs() > 0) {
      marks.add(DELAYED);
    }
    if (effect.lossPercent() > 0) {
      marks.add(LOSSY);
    }
    if (effect.duplicatePercent() > 0) {
      marks.add(DUPLICATED);
    }
    if (effect.reorderPercent() > 0) {
      marks.add(REORDERED);
    }
    if (effect.bytesPerSecond() > 0) {
      marks.add(SLOW);
    }
  }
}
