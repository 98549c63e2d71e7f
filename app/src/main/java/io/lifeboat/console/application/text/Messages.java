package io.lifeboat.console.application.text;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.model.SystemDescription;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All messages in one language. Texts stay keys and arguments until they are shown, so the language
 * can be changed at any time.
 *
 * <p>Arguments: a nested {@link Text} or {@link MessageKey} is translated too, a collection is
 * listed as usual in the language ("n1, n2 and n3"), a node has its name in the system, a {@link
 * Duration} is shown in milliseconds or seconds, and numbers follow the locale. Patterns are those
 * of {@link MessageFormat}; apostrophes in them are typographic.
 */
public final class Messages {
  private static final Logger log = LoggerFactory.getLogger(Messages.class);
  private static final Pattern HAN_SPACE_HAN = Pattern.compile("(?<=\\p{IsHan}) (?=\\p{IsHan})");

  private static final Pattern UNQUOTED_NODE =
      Pattern.compile("(?<=^|[ (\\[])n[1-9]\\b(?![/\"”-])");

  /** A noncharacter, which Unicode reserves for such internal use. */
  private static final char PROTECTED_SPACE = '\uFDD0';

  private static final long MS_PER_SECOND = 1_000;
  private static final String PACKAGE = "io.lifeboat.assets.messages.";

  private final Language language;
  private final boolean strict;
  private final EngineKind engine;
  private final SystemDescription system;

  /**
   * Cached, because parsing a pattern takes longer than using it, and some are used ten times a
   * second.
   */
  private final Map<MessageKey, MessageFormat> formats = new ConcurrentHashMap<>();

  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  private Messages(Language language, boolean strict, EngineKind engine, SystemDescription system) {
    this.system = system;
    this.engine = engine;
    this.language = language;
    this.strict = strict;
  }

  /** For the user interface: a missing message is shown as ⟦its key⟧ and logged once. */
  public static Messages of(Language language) {
    return new Messages(language, false, EngineKind.ATOMIX, SystemDescription.NONE);
  }

  /** For tests: a missing or invalid message throws. */
  public static Messages strict(Language language) {
    return new Messages(language, true, EngineKind.ATOMIX, SystemDescription.NONE);
  }

  /** Returns messages that use this engine's terminology. */
  public Messages forEngine(EngineKind other) {
    return other == engine ? this : new Messages(language, strict, other, system);
  }

  /** Returns messages that use this system's names for nodes and requests. */
  public Messages forSystem(SystemDescription other) {
    return other.equals(system) ? this : new Messages(language, strict, engine, other);
  }

  public String nameOf(NodeId node) {
    return system.nameOf(node);
  }

  /** Gives the nodes their names in a sentence from a report, which has their ids. */
  public String nameNodesIn(String sentence) {
    return UNQUOTED_NODE
        .matcher(sentence)
        .replaceAll(id -> Matcher.quoteReplacement(nameOf(new NodeId(id.group()))));
  }

  public Language language() {
    return language;
  }

  /** Formats a number for the language, with the given number of decimals. */
  public String number(double value, int decimals) {
    NumberFormat format = NumberFormat.getNumberInstance(locale());
    format.setMinimumFractionDigits(decimals);
    format.setMaximumFractionDigits(decimals);
    return format.format(value);
  }

  public Locale locale() {
    return language.locale();
  }

  public String format(Text text) {
    return format(text.key(), text.arguments());
  }

  public String get(MessageKey key, Object... arguments) {
    return format(key, List.of(arguments));
  }

  private String format(MessageKey key, List<Object> arguments) {
    if (key instanceof Capitalised(MessageKey message)) {
      return Capitalised.words(format(message, arguments));
    }
    try {
      MessageFormat format = formats.get(key);
      if (format == null) {
        format = new MessageFormat(KeyNames.ofThisSystem().adapt(pattern(key)), locale());
        formats.put(key, format);
      }
      Object[] inThisLanguage =
          arguments.stream().map(this::formatArgument).map(this::protectSpaces).toArray();
      // Formats are not thread-safe.
      synchronized (format) {
        return typeset(format.format(inThisLanguage));
      }
    } catch (MissingResourceException | IllegalArgumentException e) {
      return fallbackText(key, arguments, e);
    }
  }

  /** In Chinese, a space separates Chinese from Latin text, but not two Chinese texts. */
  private String typeset(String said) {
    return language == Language.CHINESE
        ? HAN_SPACE_HAN.matcher(said).replaceAll("").replace(PROTECTED_SPACE, ' ')
        : said;
  }

  /** An argument may be a user's key or file name, which {@link #typeset} must not change. */
  private Object protectSpaces(Object argument) {
    return language == Language.CHINESE && !(argument instanceof Number)
        ? argument.toString().replace(' ', PROTECTED_SPACE)
        : argument;
  }

  private String pattern(MessageKey key) {
    return new Vocabulary(
            engine.algorithm(),
            bundle(Vocabulary.bundleOf(engine.algorithm())),
            bundle(Vocabulary.bundleOf(engine)),
            system.requests())
        .pattern(key, bundle(key.bundle()).getString(key.key()));
  }

  private ResourceBundle bundle(String name) {
    ResourceBundle.Control noOtherLanguage =
        ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES);
    ClassLoader loader = Messages.class.getClassLoader();
    return ResourceBundle.getBundle(PACKAGE + name, locale(), loader, noOtherLanguage);
  }

  private Object formatArgument(Object argument) {
    return switch (argument) {
      case NodeId node -> nameOf(node);
      case SiteOf(NodeId node) -> system.siteOf(node).map(Site::name).orElseGet(() -> nameOf(node));
      case Text text -> format(text);
      case MessageKey key -> format(key, List.of());
      case Collection<?> several -> formatList(several);
      case Translated text -> text.in(language);
      case Duration duration -> formatDuration(duration);
      default -> argument;
    };
  }

  /** "640 ms", "1.2 s", "74 s". Durations of a second or more are shown in seconds. */
  private String formatDuration(Duration duration) {
    long millis = duration.toMillis();
    if (millis < MS_PER_SECOND) {
      return format(FactsMsg.MILLISECONDS, List.of(millis));
    }
    return millis < 10 * MS_PER_SECOND
        ? format(FactsMsg.FEW_SECONDS, List.of(millis / (double) MS_PER_SECOND))
        : format(FactsMsg.SECONDS, List.of(Math.round(millis / (double) MS_PER_SECOND)));
  }

  /** "n1, n2 and n3". */
  private String formatList(Collection<?> several) {
    String said = "";
    int left = several.size();
    for (Object one : several) {
      FactsMsg joint = --left == 0 ? FactsMsg.LIST_LAST : FactsMsg.LIST_MORE;
      String name = String.valueOf(formatArgument(one));
      said = said.isEmpty() ? name : format(joint, List.of(said, name));
    }
    return said;
  }

  /** An invalid message must not stop the window. It is shown as missing. */
  private String fallbackText(MessageKey key, List<Object> arguments, RuntimeException cause) {
    String name = key.bundle() + "." + key.key();
    if (strict) {
      throw new IllegalStateException("no message " + name + " in " + language.tag(), cause);
    }
    if (reported.add(name)) {
      log.warn("No message {} in {}: {}", name, language.tag(), cause.getMessage());
    }
    String shown = "⟦" + key.key() + "⟧";
    return arguments.isEmpty() ? shown : shown + Arrays.toString(arguments.toArray());
  }
}
