package io.lifeboat.console.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lifeboat.console.bootstrap.GalleryApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Finds what a page of the manual names although it does not exist. */
final class ManualChecker {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```(\\w*)$(.*?)^ *```$");
  private static final Pattern CODE_SPAN = Pattern.compile("`([^`\n]+)`");
  private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#]*)#?([^)]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  /** The arguments end at a comment, a pipe or a nested command. */
  private static final Pattern COMMAND =
      Pattern.compile("(?:^|\" |\\(|\\./)lifeboat(?:\\.cmd)? ([^#|()]+)");

  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*");
  private static final Pattern CLASS_OR_MEMBER =
      Pattern.compile("^([A-Z][a-z]\\w*)(?:[.#](\\w+))?(?:$|\\()");
  private static final Pattern TEST_CLASS = Pattern.compile("(?<![\\w*])([A-Z]\\w+Test)\\b");
  private static final Pattern TYPE_IN_SOURCE =
      Pattern.compile("(?:class |record |enum |interface |import [\\w.]+\\.)([A-Z]\\w+)");

  /** A path in a module or a package, or one that ends with a class. */
  private static final Pattern SOURCE_PATH =
      Pattern.compile(
          "(?<![\\w./-])(?:(?:app|assets|cluster-core|docs|launcher|packaging|\\.github|\\.mvn"
              + "|application|cli|ui)/[\\w./-]+|[a-z/]+/[A-Z][a-z]\\w+$)");

  private static final Pattern PACKAGE = Pattern.compile("(application|cli|engine|ui)(\\.[a-z]+)+");

  /** The scripts carry these out, before Java starts. */
  private static final Set<String> LAUNCHER_COMMANDS = Set.of("test", "format");

  /** Keys, and classes of libraries that no source imports. */
  private static final Set<String> FOREIGN_NAMES =
      Set.of(
          "Backspace",
          "Cmd",
          "Ctrl",
          "Delete",
          "End",
          "Enter",
          "Esc",
          "Home",
          "Shift",
          "Space",
          "Tab",
          "RaftClient",
          "Unsafe",
          "WebView");

  private final Path root;
  private final CommandLine lifeboat;
  private final List<Path> files = new ArrayList<>();
  private final Set<String> types = new HashSet<>(FOREIGN_NAMES);

  ManualChecker(Path root, CommandLine lifeboat) throws IOException {
    this.root = root;
    this.lifeboat = lifeboat;
    collect(root);
    for (Path file : files) {
      if (file.toString().endsWith(".java") && !file.endsWith("ManualTest.java")) {
        types.addAll(groups(TYPE_IN_SOURCE, read(file)));
      }
    }
  }

  private void collect(Path folder) throws IOException {
    try (Stream<Path> children = Files.list(folder)) {
      for (Path child : children.sorted().toList()) {
        if (!child.endsWith("target") && !child.endsWith(".git") && !child.endsWith("jdk")) {
          files.add(child);
          if (Files.isDirectory(child)) {
            collect(child);
          }
        }
      }
    }
  }

  /** The pages in the root and below {@code docs}. */
  List<Path> pages() {
    return files.stream()
        .filter(file -> file.toString().endsWith(".md"))
        .filter(file -> root.equals(file.getParent()) || file.startsWith(root.resolve("docs")))
        .toList();
  }

  List<String> brokenLinks(Path page, String text) {
    List<String> broken = new ArrayList<>();
    for (MatchResult link : LINK.matcher(withoutBlocks(text)).results().toList()) {
      Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
      String anchor = link.group(2);
      if (!Files.exists(target) || !(anchor.isEmpty() || anchors(target).contains(anchor))) {
        broken.add(link.group(1) + (anchor.isEmpty() ? "" : "#" + anchor));
      }
    }
    return broken;
  }

  /** The pages below {@code docs} that the index does not link to, by name or by their folder. */
  List<Path> unlistedPages(String index) {
    Path docs = root.resolve("docs");
    Set<Path> listed = new HashSet<>(Set.of(docs.resolve("README.md")));
    groups(LINK, withoutBlocks(index)).forEach(target -> listed.add(docs.resolve(target)));
    return pages().stream()
        .filter(page -> page.startsWith(docs))
        .filter(page -> !listed.contains(page) && !listed.contains(page.getParent()))
        .map(docs::relativize)
        .toList();
  }

  /** The anchors that GitHub makes of a page's headings. */
  private static List<String> anchors(Path page) {
    return groups(HEADING, withoutBlocks(read(page))).stream()
        .map(heading -> heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", ""))
        .map(heading -> heading.replace(' ', '-'))
        .toList();
  }

  List<String> unknownCommands(String text) {
    return code(text).stream()
        .flatMap(code -> groups(COMMAND, code).stream())
        .map(String::strip)
        .filter(arguments -> !isCommand(arguments))
        .toList();
  }

  private boolean isCommand(String arguments) {
    List<String> words = List.of(arguments.split(" +", -1));
    List<String> options = OPTION.matcher(arguments).results().map(MatchResult::group).toList();
    if (LAUNCHER_COMMANDS.contains(words.getFirst())) {
      String usage = read(root.resolve("app/src/build/java/TestPlan.java"));
      return read(root.resolve("lifeboat")).contains(words.getFirst())
          && options.stream().allMatch(usage::contains);
    }
    if (arguments.equals(GalleryApplication.NAME)) {
      return true;
    }
    CommandLine command = lifeboat;
    for (String word : words) {
      CommandLine subcommand = command.getSubcommands().get(word);
      if (subcommand == null) {
        if (word.matches("[a-z].*") && command.getCommandSpec().positionalParameters().isEmpty()) {
          return false;
        }
        break;
      }
      command = subcommand;
    }
    // The arguments of "member" are flags of etcd.
    return words.getFirst().equals("member")
        || command.getCommandSpec().optionsMap().keySet().containsAll(options);
  }

  List<String> unknownClasses(String text) {
    List<String> unknown = new ArrayList<>();
    for (String code : code(text)) {
      groups(TEST_CLASS, code).stream().filter(name -> !types.contains(name)).forEach(unknown::add);
      CLASS_OR_MEMBER
          .matcher(code)
          .results()
          .filter(name -> !types.contains(name.group(1)) || lacks(name.group(1), name.group(2)))
          .forEach(name -> unknown.add(code));
    }
    return unknown.stream().distinct().toList();
  }

  /** Only our own classes are searched for the member, which may be null. */
  private boolean lacks(String type, String member) {
    List<Path> sources = files.stream().filter(file -> file.endsWith(type + ".java")).toList();
    return member != null
        && !sources.isEmpty()
        && sources.stream().noneMatch(source -> read(source).contains(member));
  }

  List<String> unknownPaths(String text) {
    List<String> paths = new ArrayList<>();
    for (String code : code(text)) {
      SOURCE_PATH.matcher(code).results().forEach(path -> paths.add(path.group()));
      if (PACKAGE.matcher(code).matches()) {
        paths.add(code.replace('.', '/'));
      }
    }
    return paths.stream()
        .filter(path -> !path.contains("/target"))
        .filter(
            path -> files.stream().noneMatch(f -> f.endsWith(path) || f.endsWith(path + ".java")))
        .toList();
  }

  /** The code spans, and the lines of the shell blocks. */
  private static List<String> code(String text) {
    List<String> code = new ArrayList<>(groups(CODE_SPAN, withoutBlocks(text)));
    CODE_BLOCK
        .matcher(text)
        .results()
        .filter(block -> block.group(1).equals("sh"))
        .forEach(block -> block.group(2).lines().map(String::strip).forEach(code::add));
    return code;
  }

  private static String withoutBlocks(String text) {
    return CODE_BLOCK.matcher(text).replaceAll("");
  }

  private static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  static String read(Path file) {
    try {
      return Files.readString(file, UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
