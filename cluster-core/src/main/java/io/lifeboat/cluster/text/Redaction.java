package io.lifeboat.cluster.text;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes local paths from the lines of a recording, because error messages of the operating system
 * contain them, often with the name of the user.
 */
public final class Redaction implements UnaryOperator<String> {
  /** Shorter names could also occur in ordinary words. */
  private static final int SHORTEST = 4;

  /** A backup name typed by the user may be the path of the backup's folder. */
  private static final Pattern NAMED =
      Pattern.compile("\"name\":\"((?:/|[A-Za-z]:|\\\\\\\\)[^\"]*[/\\\\])[^\"/\\\\]+\"");

  private static final int MAX_NAMED = 64;

  private final List<Map.Entry<String, String>> places;

  /** Folders that occurred and may occur again. Only the writer's thread uses them. */
  private final Set<String> folders = new LinkedHashSet<>();

  private Redaction(Map<String, String> places) {
    this.places = List.copyOf(places.entrySet());
  }

  /** The redaction for a run with this data directory, or with a temporary one for null. */
  public static Redaction of(@Nullable Path data) {
    Map<Path, String> places = new LinkedHashMap<>();
    if (data != null) {
      places.put(data, "data");
    }
    places.put(Path.of(System.getProperty("java.io.tmpdir", "")), "tmp");
    String home = System.getProperty("user.home", "");
    places.put(Path.of(home), "home");
    places.put(Path.of(System.getenv().getOrDefault("HOME", home)), "home");
    places.put(Path.of(System.getProperty("user.dir", "")), "here");
    return of(places);
  }

  /** Replaces each path by a placeholder, longest first. */
  public static Redaction of(Map<Path, String> words) {
    List<Map.Entry<String, String>> found = new ArrayList<>();
    words.forEach((path, word) -> {
      String plain = path.toAbsolutePath().normalize().toString();
      for (String form : List.of(escapeJson(plain), escapeJson(plain.replace('\\', '/')))) {
        if (form.length() >= SHORTEST) {
          found.add(Map.entry(form, "‹" + word + "›"));
        }
      }
    });
    found.sort((a, b) -> Integer.compare(b.getKey().length(), a.getKey().length()));
    Map<String, String> ordered = new LinkedHashMap<>();
    found.forEach(place -> ordered.putIfAbsent(place.getKey(), place.getValue()));
    return new Redaction(ordered);
  }

  /** The path as it appears in a JSON string. */
  private static String escapeJson(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"");
  }

  @Override
  public String apply(String line) {
    Matcher matcher = NAMED.matcher(line);
    if (matcher.find() && folders.size() < MAX_NAMED) {
      folders.add(matcher.group(1));
    }
    String cleaned = line;
    for (String folder : folders) {
      cleaned = cleaned.replace(folder, "‹elsewhere›/");
    }
    for (Map.Entry<String, String> place : places) {
      if (cleaned.contains(place.getKey())) {
        cleaned = cleaned.replace(place.getKey(), place.getValue());
      }
    }
    return cleaned;
  }
}
