import java.io.IOException;
import java.io.StringReader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates an enum of keys for each message bundle that starts with {@code # @enum CLASS}. The
 * build runs it as {@code java MessageKeys.java BUNDLES OUTPUT}.
 */
final class MessageKeys {
  private static final Pattern HEADER = Pattern.compile("\\A# @enum ([\\w.]+)\\.(\\w+)\\R");
  private static final String TEMPLATE =
      """
      // Generated from %3$s.properties. Add or remove keys there.
      package %1$s;

      public enum %2$s implements io.lifeboat.console.application.text.MessageKey {
        %4$s;

        @Override
        public String bundle() {
          return "%3$s";
        }
      }
      """;

  private MessageKeys() {}

  static void main(String[] arguments) throws IOException {
    Path output = Files.createDirectories(Path.of(arguments[1]));
    Set<Path> current = new HashSet<>();
    try (DirectoryStream<Path> bundles =
        Files.newDirectoryStream(Path.of(arguments[0]), "*.properties")) {
      for (Path bundle : bundles) {
        String text = Files.readString(bundle);
        Matcher header = HEADER.matcher(text);
        if (header.find()) {
          String name = bundle.getFileName().toString().replace(".properties", "");
          Path file =
              output.resolve(header.group(1).replace('.', '/')).resolve(header.group(2) + ".java");
          update(file, TEMPLATE.formatted(header.group(1), header.group(2), name, constants(text)));
          current.add(file);
        }
      }
    }
    try (Stream<Path> files = Files.walk(output)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!current.contains(file)) {
          Files.delete(file);
        }
      }
    }
  }

  private static String constants(String bundle) throws IOException {
    Properties messages = new Properties();
    messages.load(new StringReader(bundle));
    return messages.stringPropertyNames().stream()
        .map(key -> key.toUpperCase(Locale.ROOT).replace('-', '_'))
        .sorted()
        .collect(Collectors.joining(",\n  "));
  }

  /** An unchanged file keeps its time, so that a changed text does not compile the module again. */
  private static void update(Path file, String source) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(source)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, source);
    }
  }
}
