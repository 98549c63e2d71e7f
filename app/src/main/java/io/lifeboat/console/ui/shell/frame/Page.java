package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.ui.kit.i18n.FrameMsg;
import java.util.Locale;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignN;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The pages that the rail leads to, in its order. A window has only those that apply to it. */
public enum Page {
  CLUSTER(FrameMsg.SECTION_LIVE, MaterialDesignL.LAN),
  DATA(FrameMsg.SECTION_LIVE, MaterialDesignD.DATABASE_OUTLINE),

  DEGRADATION(FrameMsg.SECTION_LIVE, MaterialDesignT.TUNE),
  SECURITY(FrameMsg.SECTION_LIVE, MaterialDesignS.SHIELD_LOCK_OUTLINE),
  HOSTS(FrameMsg.SECTION_LIVE, MaterialDesignS.SERVER),
  DRILLS(FrameMsg.SECTION_TRAIN, MaterialDesignS.SCHOOL_OUTLINE),
  INCIDENTS(FrameMsg.SECTION_TRAIN, MaterialDesignN.NEWSPAPER_VARIANT_OUTLINE),
  CLASS(FrameMsg.SECTION_TRAIN, MaterialDesignA.ACCOUNT_GROUP_OUTLINE),
  RECORDINGS(FrameMsg.SECTION_REVIEW, MaterialDesignF.FILMSTRIP),
  COMPARISON(FrameMsg.SECTION_REVIEW, MaterialDesignS.SCALE_BALANCE);

  private final FrameMsg section;

  @SuppressWarnings("ImmutableEnumChecker") // every icon is a constant of an enum
  private final Ikon icon;

  Page(FrameMsg section, Ikon icon) {
    this.section = section;
    this.icon = icon;
  }

  /** Its name in preferences and demonstrations. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  FrameMsg section() {
    return section;
  }

  Ikon icon() {
    return icon;
  }
}
