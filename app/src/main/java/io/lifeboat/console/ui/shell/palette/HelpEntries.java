package io.lifeboat.console.ui.shell.palette;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.training.glossary.Glossary;
import io.lifeboat.console.application.training.glossary.Primer;
import io.lifeboat.console.application.training.glossary.Subject;
import io.lifeboat.console.application.training.glossary.Term;
import io.lifeboat.console.ui.kit.i18n.DegradationPanelMsg;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.HelpMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.shell.glossary.ShowMeOffer;
import io.lifeboat.console.ui.shell.help.HelpView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The palette entries that explain: the help, its terms and sections, and <em>Show me</em>. */
public record HelpEntries(I18n i18n, HelpView help, ShowMeOffer showMe) {

  /** These entries, followed by those of the pages with the words of their subjects. */
  public List<PaletteEntry> withPages(List<PaletteEntry> pages) {
    List<PaletteEntry> all = new ArrayList<>();
    all.add(
        command(ShellCommand.GLOSSARY, i18n.text(HelpMsg.PRIMER_LINE), () -> help.openSection(0))
            .withWords(Glossary.inAllLanguages(HelpMsg.PRIMER_WORDS)));
    for (Subject subject : Subject.values()) {
      showMe.entry(subject).ifPresent(entry -> all.add(entry.withWords(subject.words())));
    }
    all.add(
        PaletteEntry.of(
                i18n.text(HelpMsg.GLOSSARY),
                i18n.text(HelpMsg.GLOSSARY_LINE),
                () -> help.open(HelpView.Tab.GLOSSARY))
            .withWords(Glossary.inAllLanguages(HelpMsg.GLOSSARY_WORDS)));
    all.add(
        command(ShellCommand.HELP, "", () -> help.open(HelpView.Tab.KEYS))
            .withWords(Glossary.inAllLanguages(HelpMsg.KEYS_WORDS)));
    all.addAll(terms());
    all.addAll(sections());
    pages.forEach(page -> all.add(withSubjects(page)));
    return all;
  }

  private PaletteEntry command(ShellCommand command, String line, Runnable run) {
    return new PaletteEntry(i18n.text(command.message()), line, command.keys(), true, run);
  }

  /** The terms of subjects come first, in the order of their importance. */
  private List<PaletteEntry> terms() {
    Glossary glossary = Glossary.of(i18n.language());
    return Stream.concat(
            Stream.of(Subject.values()).flatMap(subject -> subject.terms().stream()),
            Stream.of(Term.values()))
        .distinct()
        .map(term ->
            PaletteEntry.reference(
                glossary.name(term),
                glossary.meaning(term),
                i18n.text(HelpMsg.GLOSSARY),
                Subject.of(term).map(Subject::words).orElseGet(() -> Glossary.allNames(term)),
                () -> help.openTerm(term)))
        .toList();
  }

  private List<PaletteEntry> sections() {
    List<Primer.Section> sections = Primer.of(i18n.language()).sections();
    return IntStream.range(1, sections.size())
        .mapToObj(number -> section(number, sections.get(number).title()))
        .toList();
  }

  private PaletteEntry section(int number, String title) {
    List<String> words = new ArrayList<>(List.of(title));
    Subject.ofSection(number).map(Subject::words).ifPresent(words::addAll);
    return PaletteEntry.reference(
        title, "", i18n.text(HelpMsg.PRIMER), words, () -> help.openSection(number));
  }

  private PaletteEntry withSubjects(PaletteEntry page) {
    List<String> words =
        Stream.of(Subject.values())
            .filter(
                subject -> pageOf(subject).map(i18n::text).filter(page.name()::equals).isPresent())
            .flatMap(subject -> subject.words().stream())
            .toList();
    return words.isEmpty()
        ? page
        : PaletteEntry.of(page.name(), i18n.text(HelpMsg.PAGE_LINE), page.run()).withWords(words);
  }

  /** The name of the page on which a subject can be tried. */
  private static Optional<MessageKey> pageOf(Subject subject) {
    return switch (subject) {
      case RETRIES, BREAKER, OVERLOAD -> Optional.of(DegradationPanelMsg.PANEL);
      case CORRUPTION, BACKUP -> Optional.of(DetectionPanelMsg.PANEL);
      case DEBRIEF -> Optional.of(DrillMsg.PANEL);
      case PARTITION, QUORUM, ELECTION, REPLICATION, SNAPSHOT, TIMEOUT, LATENCY -> Optional.empty();
    };
  }
}
