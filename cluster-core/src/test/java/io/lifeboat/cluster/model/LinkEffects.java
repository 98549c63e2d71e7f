package io.lifeboat.cluster.model;

/** Effects on links that have no shortcut in {@link LinkEffect}. */
public final class LinkEffects {
  private LinkEffects() {}

  public static LinkEffect duplicates(double percent) {
    return new LinkEffect(false, 0, 0, DelayShape.UNIFORM, 0, percent, 0, 0, 0);
  }

  public static LinkEffect bandwidth(int bytesPerSecond) {
    return new LinkEffect(false, 0, 0, DelayShape.UNIFORM, 0, 0, 0, 0, bytesPerSecond);
  }
}
