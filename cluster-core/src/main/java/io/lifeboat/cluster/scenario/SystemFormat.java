package io.lifeboat.cluster.scenario;

import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.PlainLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the description of a system. Like {@link ObjectReader}, it is not part of the
 * supported Java interface.
 */
public final class SystemFormat {
  public static final int MAX_SITES = 4;
  public static final int MAX_NAME_CHARS = Shape.Text.OWN_NAME.mostChars();

  /** The gateway has 32 requests in flight, which a longer one would fill with the usual load. */
  public static final int MAX_ROUND_TRIP_MS = 300;

  public static final int MAX_KIB = 64;
  public static final List<String> REQUESTS =
      List.of("checkout", "product-page", "search", "recommendation");
  private static final int MAX_TITLE_CHARS = 24;
  private static final int MAX_KEYS = 20;
  private static final int MAX_KEY_CHARS = 100;

  /** Such names need no quotes in a command, and no escapes in a page. */
  private static final Pattern NODE_NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._-]*");

  private static final Pattern SITE_NAME =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}. _-]*");

  private static final Property<Shape.Text> TITLE = title("name");
  private static final Property<Shape.Text> NAME =
      Property.text("name", FileError.A_SITE_NAME.of(MAX_NAME_CHARS), MAX_NAME_CHARS);
  private static final Shape.Text NODE =
      new Shape.Text(FileError.A_NODE_NAME.of(MAX_NAME_CHARS), MAX_NAME_CHARS);
  private static final Property<Shape.ListOf> NODES = nodeList("nodes");
  private static final Property<Shape.ListOf> SPARES = nodeList("spares");
  private static final Property<Shape.Flag> CLIENTS = Property.flag("clients", false);
  private static final Shape.Whole ROUND_TRIP = new Shape.Whole(1, MAX_ROUND_TRIP_MS, null);
  private static final Property<Shape.MapOf> ROUND_TRIPS =
      Property.of("roundTripMs", new Shape.MapOf(ROUND_TRIP, MAX_SITES - 1)).optional();
  private static final Shape.Obj SITE =
      Shape.Obj.of(FileError.A_SITE.of(), NAME, NODES, SPARES, CLIENTS, ROUND_TRIPS);
  private static final Property<Shape.ListOf> SITES =
      Property.list("sites", SITE, 0, MAX_SITES, FileError.SITES);
  private static final Property<Shape.Obj> REQUEST_NAMES =
      Property.of(
              "requests",
              Shape.Obj.of(FileError.THE_REQUESTS.of())
                  .with(REQUESTS.stream().map(SystemFormat::title).toList()))
          .optional();
  private static final Shape.AnyText VALUE =
      new Shape.AnyText(FileError.A_SHORT_TEXT.of(MAX_KEY_CHARS), 0, MAX_KEY_CHARS);
  private static final Property<Shape.MapOf> KEYS =
      Property.of("keys", new Shape.MapOf(VALUE, MAX_KEYS)).optional();

  public static final Shape.Obj SHAPE =
      Shape.Obj.of(FileError.A_SYSTEM.of(), TITLE, SITES, REQUEST_NAMES, KEYS);

  private final ObjectReader file;
  private final List<String> names = new ArrayList<>();
  private final Map<NodeId, String> nodeNames = new TreeMap<>();
  private int nodeCount;

  private SystemFormat(ObjectReader file) {
    this.file = file;
  }

  private static Property<Shape.Text> title(String name) {
    return Property.text(name, FileError.A_SHORT_TEXT.of(MAX_TITLE_CHARS), MAX_TITLE_CHARS)
        .optional();
  }

  private static Property<Shape.ListOf> nodeList(String name) {
    return Property.list(name, NODE, 0, NodeId.MAX_NUMBER, FileError.NODE_NAMES);
  }

  public static SystemDescription parse(String file, String text) throws BadScenarioException {
    Located document = Located.parse(file, text);
    return ObjectReader.strictly(file, mistakes -> read(document, mistakes));
  }

  /** Reads as much as possible. After a mistake, the result must not be run. */
  public static SystemDescription read(Located document, Mistakes mistakes) {
    return new SystemFormat(ObjectReader.of(document, SHAPE, mistakes)).read();
  }

  private SystemDescription read() {
    List<ObjectReader> written =
        file.list(SITES).stream()
            .map(site -> ObjectReader.of(site, SITE, file.mistakes()))
            .toList();
    List<String> siteNames = written.stream().map(this::readSiteName).toList();
    // The members come first, so that they have the ids from n1 on.
    List<List<NodeId>> members = written.stream().map(site -> readNodes(site, NODES)).toList();
    int size = nodeCount;
    Table<String, String, Integer> roundTrips = readRoundTrips(written, siteNames);
    int home = findClients(written);
    List<Site> sites = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      ObjectReader site = written.get(i);
      String name = siteNames.get(i);
      if (site.list(NODES).isEmpty() && site.list(SPARES).isEmpty()) {
        site.report(site.place(NODES), FileError.EMPTY_SITE.of(name));
      }
      List<NodeId> nodes =
          Stream.concat(members.get(i).stream(), readNodes(site, SPARES).stream()).toList();
      sites.add(new Site(name, nodes, roundTrips.row(name), i == home, Site.Status.UP));
    }
    if (size == 0 && nodeCount > 0) {
      file.report(file.place(SITES), FileError.ONLY_SPARES.of());
    }
    return new SystemDescription(
        file.has(TITLE) ? readTitle(file, TITLE) : "",
        sites,
        size,
        nodeNames,
        Map.of(),
        readRequests(),
        readKeys());
  }

  private static String readTitle(ObjectReader owner, Property<Shape.Text> field) {
    return owner
        .findText(
            field.name(), field.shape(), text -> text.chars().noneMatch(Character::isISOControl))
        .orElse("?")
        .strip();
  }

  private String readSiteName(ObjectReader site) {
    return site.findText(
            NAME.name(), NAME.shape(), text -> SITE_NAME.matcher(text.strip()).matches())
        .map(name -> claim(name.strip(), site.place(NAME), null))
        .orElse("?" + site.place());
  }

  private List<NodeId> readNodes(ObjectReader site, Property<Shape.ListOf> field) {
    List<NodeId> nodes = new ArrayList<>();
    for (Located item : site.list(field)) {
      if (nodeCount == NodeId.MAX_NUMBER) {
        site.report(item.place(), FileError.TOO_MANY_NODES.of(NodeId.MAX_NUMBER));
        break;
      }
      NodeId node = NodeId.of(++nodeCount);
      nodes.add(node);
      String name = item instanceof Located.Text text ? text.text().strip() : "";
      if (name.length() > MAX_NAME_CHARS || !NODE_NAME.matcher(name).matches()) {
        site.reportWrong(field.name(), NODE.expected(), item);
      } else if (!name.equals(node.value())) {
        nodeNames.put(node, claim(name, item.place(), node));
      }
    }
    return nodes;
  }

  /** Sites, nodes and roles are all targets of steps, so each name must mean one thing. */
  private String claim(String name, Located.Place place, @Nullable NodeId node) {
    List<String> roles =
        Stream.concat(
                Stream.of(Target.ByRole.values()).map(Target.ByRole::word),
                Stream.of(NodeId.CLIENT.value()))
            .toList();
    Optional<String> id = KeywordMatcher.find(name, StepFields.NODE_NAMES);
    if (KeywordMatcher.find(name, roles).isPresent()) {
      file.report(place, FileError.NAME_IS_ROLE.of(name));
    } else if (id.isPresent() && (node == null || !id.get().equals(node.value()))) {
      file.report(place, FileError.NAME_IS_ID.of(name));
    } else {
      KeywordMatcher.find(name, names)
          .ifPresent(other -> file.report(place, FileError.NAME_TWICE.of(name, other)));
    }
    names.add(name);
    return name;
  }

  private int findClients(List<ObjectReader> sites) {
    List<ObjectReader> homes = sites.stream().filter(site -> site.yesOrNo(CLIENTS)).toList();
    homes.stream()
        .skip(1)
        .forEach(site -> site.report(site.place(CLIENTS), FileError.CLIENTS_TWICE.of()));
    return homes.isEmpty() ? 0 : sites.indexOf(homes.getFirst());
  }

  private Table<String, String, Integer> readRoundTrips(
      List<ObjectReader> sites, List<String> siteNames) {
    Table<String, String, Integer> table = TreeBasedTable.create();
    for (int i = 0; i < sites.size(); i++) {
      readRoundTrips(sites.get(i), siteNames.get(i), siteNames, table);
    }
    // After another mistake, a round trip may only seem to be missing.
    for (int i = 0; i < sites.size() && file.isValid(); i++) {
      for (String earlier : siteNames.subList(0, i)) {
        if (!table.contains(siteNames.get(i), earlier)) {
          file.report(
              sites.get(i).place(ROUND_TRIPS),
              FileError.NO_ROUND_TRIP.of(siteNames.get(i), earlier));
        }
      }
    }
    return table;
  }

  private static void readRoundTrips(
      ObjectReader site, String own, List<String> siteNames, Table<String, String, Integer> table) {
    List<String> others = siteNames.stream().filter(name -> !name.equals(own)).toList();
    ObjectReader trips = site.map(ROUND_TRIPS);
    for (String typed : trips.shape().names()) {
      Property<Shape.Whole> field = Property.of(typed, ROUND_TRIP);
      int ms = (int) trips.wholeNumber(field);
      String other = KeywordMatcher.find(typed, others).orElse(null);
      if (other == null) {
        trips.report(
            trips.place(field),
            Alternatives.withSuggestion(
                FileError.NO_OTHER_SITE.of(PlainLine.abbreviate(typed)), typed, others));
        continue;
      }
      Integer before = table.put(own, other, ms);
      table.put(other, own, ms);
      if (before != null && before != ms) {
        trips.report(trips.place(field), FileError.ROUND_TRIPS_DIFFER.of(own, other, before, ms));
      }
    }
  }

  private Map<String, String> readRequests() {
    ObjectReader requests = file.object(REQUEST_NAMES);
    Map<String, String> found = new LinkedHashMap<>();
    for (String word : REQUESTS) {
      if (requests.has(title(word))) {
        String name = readTitle(requests, title(word));
        KeywordMatcher.find(name, found.values())
            .ifPresent(other ->
                requests.report(requests.place(title(word)), FileError.NAME_TWICE.of(name, other)));
        found.put(word, name);
      }
    }
    return found;
  }

  private Map<String, String> readKeys() {
    ObjectReader keys = file.map(KEYS);
    Map<String, String> found = new LinkedHashMap<>();
    for (String key : keys.shape().names()) {
      Property<Shape.AnyText> field = Property.of(key, VALUE);
      if (key.isEmpty()
          || key.length() > MAX_KEY_CHARS
          || key.startsWith(KeyValueEntry.SETTINGS_PREFIX)) {
        keys.report(
            keys.place(field),
            FileError.BAD_SYSTEM_KEY.of(MAX_KEY_CHARS, KeyValueEntry.SETTINGS_PREFIX));
      }
      found.put(key, keys.anyText(field));
    }
    return found;
  }

  /** The text of a file that describes this system as it starts. */
  public static String write(SystemDescription system) {
    ObjectNode file = JsonMappers.ONE_LINE.createObjectNode();
    if (!system.name().isEmpty()) {
      file.put(TITLE.name(), system.name());
    }
    List<String> earlier = new ArrayList<>();
    for (Site site : system.sites()) {
      ObjectNode written =
          file.withArrayProperty(SITES.name()).addObject().put(NAME.name(), site.name());
      site.nodes()
          .forEach(node ->
              written
                  .withArrayProperty((node.number() <= system.size() ? NODES : SPARES).name())
                  .add(system.nameOf(node)));
      if (site.clients()) {
        written.put(CLIENTS.name(), true);
      }
      earlier.stream()
          .filter(site.roundTripMs()::containsKey)
          .forEach(other ->
              written
                  .withObjectProperty(ROUND_TRIPS.name())
                  .put(other, site.roundTripMs().get(other)));
      earlier.add(site.name());
    }
    system
        .requests()
        .forEach((word, name) -> file.withObjectProperty(REQUEST_NAMES.name()).put(word, name));
    system.keys().forEach((key, value) -> file.withObjectProperty(KEYS.name()).put(key, value));
    return JsonMappers.INDENTED.writeValueAsString(file) + "\n";
  }
}
