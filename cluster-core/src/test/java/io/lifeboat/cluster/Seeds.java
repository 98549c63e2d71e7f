package io.lifeboat.cluster;

/** How many seeds a campaign on real clusters gets. */
public final class Seeds {
  private Seeds() {}

  /** One in a plain run, more with {@code ./lifeboat test --all}, or what this property says. */
  public static int count(String property, int withAll) {
    return Integer.getInteger(property, Boolean.getBoolean("tests.all") ? withAll : 1);
  }
}
