package io.lifeboat.console.application.text;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The languages of the console. English is the base; other bundles are translations. */
public enum Language {
  ENGLISH("en", Locale.ENGLISH, "English"),
  CHINESE("zh-CN", Locale.SIMPLIFIED_CHINESE, "简体中文");

  /** Holds the tag of the language for commands that have no {@code --lang}. */
  public static final String VARIABLE = "LIFEBOAT_LANG";

  private final String tag;
  private final Locale locale;
  private final String ownName;

  Language(String tag, Locale locale, String ownName) {
    this.tag = tag;
    this.locale = locale;
    this.ownName = ownName;
  }

  /** The stable name in files: "en" or "zh-CN". */
  public String tag() {
    return tag;
  }

  public Locale locale() {
    return locale;
  }

  /** The name in the language itself. */
  public String nativeName() {
    return ownName;
  }

  public static Optional<Language> ofTag(String tag) {
    return Stream.of(values()).filter(language -> language.tag.equals(tag)).findFirst();
  }

  /** The language for a locale: Chinese for any kind of Chinese, English for all others. */
  public static Language forLocale(Locale user) {
    return user.getLanguage().equals(CHINESE.locale.getLanguage()) ? CHINESE : ENGLISH;
  }
}
