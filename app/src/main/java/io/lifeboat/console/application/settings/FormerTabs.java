package io.lifeboat.console.application.settings;

import java.util.Map;
import java.util.TreeMap;

/** Leads the names of pages and tabs that earlier versions saved to their places of today. */
final class FormerTabs {
  private static final String PAGES = "centre";
  private static final String DOCK = "dock";

  /** Two groups of tabs were in the place of the dock. This was the larger one. */
  private static final String FORMER_DOCK = "bottom-right";

  private static final Map<String, String> RENAMED =
      Map.of(
          "trends", "clients",
          "failovers", "occurrences",
          "decisions", "occurrences",
          "detection", "replicas",
          "logs", "log",
          "load", "traffic",
          "details", "policies",
          "incidents", "drills");

  private FormerTabs() {}

  /** The selected tab of each deck, by today's names. */
  static Map<String, String> upgrade(Map<String, String> saved) {
    Map<String, String> decks = new TreeMap<>(saved);
    String formerDock = decks.remove(FORMER_DOCK);
    if (formerDock != null) {
      decks.putIfAbsent(DOCK, formerDock);
    }
    if (decks.replace(PAGES, "links", "cluster")) {
      decks.put(DOCK, "links");
    }
    decks.replaceAll((_, tab) -> RENAMED.getOrDefault(tab, tab));
    return decks;
  }
}
