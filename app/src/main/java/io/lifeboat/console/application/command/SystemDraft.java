package io.lifeboat.console.application.command;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import io.lifeboat.cluster.degradation.ShopRequest;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.scenario.SystemFormat;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.state.CustomerExperience;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user has typed to describe a system.
 *
 * @param requests the names of the requests, in the order of {@link SystemFormat#REQUESTS}
 * @param keys those of the system that the form started from
 */
public record SystemDraft(
    String name, List<SiteDraft> sites, List<String> requests, Map<String, String> keys) {
  public static final int MAX_SITES = SystemFormat.MAX_SITES;

  private static final Splitter NAMES = Splitter.onPattern("[\\s,，、;]+").omitEmptyStrings();
  private static final int PREFIX_CHARS = 3;

  /**
   * One site.
   *
   * @param nodes their names, separated by commas or spaces
   * @param roundTrips to each earlier site
   */
  public record SiteDraft(
      String name, String nodes, List<String> spares, boolean clients, List<String> roundTrips) {
    /** A further site, of which nothing is known yet. */
    public static SiteDraft blank(int earlierSites) {
      return new SiteDraft("", "", List.of(), false, Collections.nCopies(earlierSites, ""));
    }
  }

  /** The system, or what is wrong with the draft. */
  public sealed interface Result {
    record Valid(SystemDescription system) implements Result {}

    record Invalid(Text reason) implements Result {}
  }

  /** The system with the members that it starts with. */
  public static SystemDraft of(SystemDescription system) {
    return of(system, NodeId.ALL.subList(0, system.size()));
  }

  /** The system with these members. Those without a name get the usual one. */
  public static SystemDraft of(SystemDescription system, Collection<NodeId> members) {
    List<SiteDraft> sites = new ArrayList<>();
    for (Site site : system.sites()) {
      List<String> names = new ArrayList<>();
      for (NodeId node : system.nodesIn(site, members)) {
        names.add(system.nodeNames().getOrDefault(node, usualNodeName(site.name(), node.number())));
      }
      sites.add(
          new SiteDraft(
              site.name(),
              String.join(", ", names),
              site.nodes().stream()
                  .filter(node -> node.number() > system.size() && !members.contains(node))
                  .map(system::nameOf)
                  .toList(),
              site.clients(),
              system.sites().subList(0, sites.size()).stream()
                  .map(earlier -> String.valueOf(site.roundTripMsTo(earlier)))
                  .toList()));
    }
    List<String> requests =
        SystemFormat.REQUESTS.stream()
            .map(word -> system.requests().getOrDefault(word, ""))
            .toList();
    return new SystemDraft(system.name(), sites, requests, system.keys());
  }

  public static SystemDraft example(int sites) {
    return of(SystemFiles.exampleWith(sites));
  }

  /** The names that the requests have unless the user chooses others, by their words. */
  public static SequencedMap<String, Text> usualRequestNames() {
    SequencedMap<String, Text> names = new LinkedHashMap<>();
    for (ShopRequest request : ShopRequest.values()) {
      names.put(EnumNames.kebabCase(request), CustomerExperience.nameOf(request));
    }
    return names;
  }

  public static List<String> split(String nodes) {
    return NAMES.splitToList(nodes);
  }

  /** The name of a site's node unless the user chooses another, such as "fra-1". */
  public static String usualNodeName(String site, int number) {
    String letters = site.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    return letters.substring(0, Math.min(PREFIX_CHARS, letters.length())) + "-" + number;
  }

  /** The draft is read like a file, so that the same rules apply. */
  public Result check() {
    return findGap()
        .<Result>map(Result.Invalid::new)
        .orElseGet(() -> {
          try {
            return new Result.Valid(SystemFormat.parse("", toJson().toString()));
          } catch (BadScenarioException e) {
            return new Result.Invalid(
                Text.of(SiteMsg.SENTENCE, Phrases.toText(e.phrase())).capitalised());
          }
        });
  }

  /** The parser would describe these in the words of a file. */
  private Optional<Text> findGap() {
    if (sites.stream().anyMatch(site -> site.name.isBlank())) {
      return Optional.of(Text.of(SiteMsg.NEEDS_NAME));
    }
    for (SiteDraft site : sites) {
      for (int i = 0; i < site.roundTrips.size(); i++) {
        int ms = millisOf(site.roundTrips.get(i));
        if (ms < 1 || ms > SystemFormat.MAX_ROUND_TRIP_MS) {
          return Optional.of(
              Text.of(
                  SiteMsg.NEEDS_ROUND_TRIP,
                  sites.get(i).name,
                  site.name,
                  SystemFormat.MAX_ROUND_TRIP_MS));
        }
      }
    }
    return Optional.empty();
  }

  private static int millisOf(String typed) {
    return Objects.requireNonNullElse(Ints.tryParse(KeywordMatcher.normalize(typed)), 0);
  }

  private ObjectNode toJson() {
    ObjectNode file = JsonMappers.ONE_LINE.createObjectNode();
    if (!name.isBlank()) {
      file.put("name", name);
    }
    for (SiteDraft site : sites) {
      ObjectNode written =
          file.withArrayProperty("sites")
              .addObject()
              .put("name", site.name)
              .put("clients", site.clients);
      split(site.nodes).forEach(written.putArray("nodes")::add);
      site.spares.forEach(written.putArray("spares")::add);
      for (int i = 0; i < site.roundTrips.size(); i++) {
        written
            .withObjectProperty("roundTripMs")
            .put(sites.get(i).name, millisOf(site.roundTrips.get(i)));
      }
    }
    for (int i = 0; i < requests.size(); i++) {
      if (!requests.get(i).isBlank()) {
        file.withObjectProperty("requests").put(SystemFormat.REQUESTS.get(i), requests.get(i));
      }
    }
    keys.forEach(file.putObject("keys")::put);
    return file;
  }
}
