package io.lifeboat.console.application.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreferencesStoreTest {
  @TempDir private Path directory;
  private Path file;
  private PreferencesStore store;

  @BeforeEach
  void openStore() {
    file = directory.resolve("lifeboat").resolve("preferences.json");
    store = new PreferencesStore(file);
  }

  @Test
  void derivesDefaultsFromUserLocale() {
    assertThat(store.load(Locale.CHINA).preferences().language()).isEqualTo(Language.CHINESE);
    PreferencesStore.LoadResult loaded = store.load(Locale.FRANCE);
    assertThat(loaded.preferences()).isEqualTo(Preferences.defaults(Locale.ENGLISH));
    assertThat(loaded.problem()).isNull();
  }

  @Test
  void roundTripsPreferences() throws IOException {
    Preferences chosen =
        Preferences.defaults(Locale.ENGLISH)
            .withLanguage(Language.CHINESE)
            .withTheme(ThemeChoice.DARK)
            .withTextScale(1.25)
            .withReduceMotion(true)
            .withWindow(new WindowBounds(-8, 10.5, 1440, 900, true))
            .withDividers("main", List.of(0.25, 0.75))
            .withView(true, Set.of("recordings"))
            .withSelectedTab("centre", "data");
    store.save(Preferences.defaults(Locale.ENGLISH));
    store.save(chosen);
    assertThat(store.load(Locale.ENGLISH)).isEqualTo(new PreferencesStore.LoadResult(chosen, null));
    try (var files = Files.list(file.getParent())) {
      assertThat(files).containsExactly(file);
    }
  }

  @Test
  void keepsViewOfEarlierVersions() throws IOException {
    write("{\"theme\": \"dark\", \"dividers\": {}, \"decks\": {}, \"tourSeen\": true}");
    Preferences loaded = store.load(Locale.ENGLISH).preferences();
    assertThat(loaded.details()).isTrue();
    assertThat(loaded.openedPages()).containsExactlyInAnyOrder("class", "recordings", "comparison");
  }

  @Test
  void usesDefaultsForMissingFields() throws IOException {
    write("{\"theme\": \"dark\"}");
    assertThat(store.load(Locale.ENGLISH).preferences())
        .isEqualTo(Preferences.defaults(Locale.ENGLISH).withTheme(ThemeChoice.DARK));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"theme": "pink"}       | line 1, column 11: unknown word "pink" for "theme"; expected one of "light", "dark" or "system".
          {"textScale": 9}        | line 1, column 15: "textScale" must be a number from 0.75 to 2.5, found 9.
          {"textScale": "big"}    | line 1, column 15: "textScale" must be a number from 0.75 to 2.5, found "big".
          {"a": 1e9999999999}     | line 1, column 7: not JSON: 1e9999999999 is not a number in JSON.
          {"reduceMotion": 1}     | line 1, column 18: "reduceMotion" must be true or false, found 1.
          {"color": "red"}        | line 1, column 2: unknown field "color" in the settings; expected one of "language", "theme", "textScale", "reduceMotion", "window", "dividers", "decks", "tourSeen", "details" or "openedPages".
          {"window": {"x": 1}}    | line 1, column 12: missing field "y"; expected "y": a number from -100000 to 100000.
          {"dividers": {"a": 1}}  | line 1, column 20: "a" must be a list of numbers, found 1.
          {"dividers": {"a":[2]}} | line 1, column 20: "a" must be a number from 0 to 1, found 2.
          {"decks": {"a": 1}}     | line 1, column 17: "a" must be a text, found 1.
          {"a": 1, "a": 2}        | line 1, column 10: field "a" is given twice.
          []                      | line 1, column 1: expected the settings as an object, found a list.
          {} {}                   | line 1, column 4: expected the end of the file after the object.
          """)
  void rejectsInvalidSettingAndReportsPosition(String json, String expected) throws IOException {
    write(json);
    PreferencesStore.LoadResult loaded = store.load(Locale.ENGLISH);
    assertThat(loaded.preferences()).isEqualTo(Preferences.defaults(Locale.ENGLISH));
    assertThat(explanation(loaded))
        .isEqualTo(file + ", " + expected + " The file is kept as " + file + ".refused.");
    assertThat(file).doesNotExist();
    assertThat(Path.of(file + ".refused")).hasContent(json);
  }

  @Test
  void reportsPositionOfJsonSyntaxError() throws IOException {
    write("{\n  \"theme\": dark\n}");
    assertThat(explanation(store.load(Locale.ENGLISH))).contains("line 2, column", "not JSON");
  }

  @Test
  void keepsEveryRejectedFile() throws IOException {
    write("first");
    assertThat(store.load(Locale.ENGLISH).problem()).isNotNull();
    write("second");
    assertThat(store.load(Locale.ENGLISH).problem()).isNotNull();
    assertThat(Path.of(file + ".refused")).hasContent("first");
    assertThat(Path.of(file + ".refused-2")).hasContent("second");
  }

  @Test
  void rejectsBinaryFile() throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, new byte[] {(byte) 0xff, (byte) 0xfe, 0});
    assertThat(store.load(Locale.ENGLISH).problem()).isNotNull();
  }

  @Test
  void acceptsBomAndCrlf() throws IOException {
    write("\uFEFF{\"theme\": \"dark\"}\r\n");
    PreferencesStore.LoadResult loaded = store.load(Locale.ENGLISH);
    assertThat(loaded.problem()).isNull();
    assertThat(loaded.preferences().theme()).isEqualTo(ThemeChoice.DARK);
  }

  @Test
  void preservesUnreadableFile() throws IOException {
    Files.createDirectories(file);
    Files.writeString(file.resolve("inside"), "kept");
    assertThat(explanation(store.load(Locale.ENGLISH))).contains("cannot be read");
    assertThat(file).exists();

    store.save(Preferences.defaults(Locale.ENGLISH));
    assertThat(Path.of(file + ".refused").resolve("inside")).hasContent("kept");
    assertThat(store.load(Locale.ENGLISH).problem()).isNull();
  }

  private void write(String json) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, json);
  }

  private static String explanation(PreferencesStore.LoadResult loaded) {
    assertThat(loaded.problem()).isNotNull();
    return Messages.strict(Language.ENGLISH).format(loaded.problem().explanation());
  }
}
