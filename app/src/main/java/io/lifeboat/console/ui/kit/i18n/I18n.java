package io.lifeboat.console.ui.kit.i18n;

import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/** Provides messages in the current language, which may change at any time. */
public final class I18n {
  private final ObjectProperty<Language> language;
  private final Map<Language, Messages> messages = new EnumMap<>(Language.class);

  private final ObjectProperty<Terminology> terminology =
      new SimpleObjectProperty<>(new Terminology(EngineKind.ATOMIX, SystemDescription.NONE));

  private record Terminology(EngineKind engine, SystemDescription system) {}

  public I18n(Language language) {
    this(new SimpleObjectProperty<>(language));
  }

  private I18n(ObjectProperty<Language> language) {
    this.language = language;
    for (Language each : Language.values()) {
      messages.put(each, Messages.of(each));
    }
  }

  public ObjectProperty<Language> languageProperty() {
    return language;
  }

  /** For a view of another cluster than the window's. It shares the language. */
  public I18n withOwnTerminology() {
    return new I18n(language);
  }

  /** Switches to this engine's terminology, and to this system's names. */
  public void useTerminology(EngineKind engine, SystemDescription system) {
    Terminology next = new Terminology(engine, system);
    if (!next.equals(terminology.get())) {
      messages.replaceAll((each, texts) -> texts.forEngine(engine).forSystem(system));
      terminology.set(next);
    }
  }

  public String nameOf(NodeId node) {
    return messages().nameOf(node);
  }

  public Language language() {
    return language.get();
  }

  public Locale locale() {
    return language.get().locale();
  }

  /** Switches to the next language. */
  public void switchLanguage() {
    language.set(nextLanguage());
  }

  public Language nextLanguage() {
    Language[] all = Language.values();
    return all[(language.get().ordinal() + 1) % all.length];
  }

  public String text(MessageKey key, Object... arguments) {
    return text(Text.of(key, arguments));
  }

  public String text(Text text) {
    return messages().format(text);
  }

  /** The messages in the current language and terminology. */
  public Messages messages() {
    // Read the property itself, because bindings are notified of a change before any listener.
    return Objects.requireNonNull(messages.get(language.get()));
  }

  /** A binding to the message that follows language changes. */
  public StringBinding bind(MessageKey key, Object... arguments) {
    return bind(Text.of(key, arguments));
  }

  public StringBinding bind(Text text) {
    return Bindings.createStringBinding(() -> text(text), language, terminology);
  }

  /** Formats a date and time in the local time zone. */
  public String dateTime(Instant at, FormatStyle style) {
    return DateTimeFormatter.ofLocalizedDateTime(style)
        .withLocale(locale())
        .withZone(ZoneId.systemDefault())
        .format(at);
  }

  /** Formats a number for the user's locale with the given number of decimals. */
  public String number(double value, int decimals) {
    return messages().number(value, decimals);
  }
}
