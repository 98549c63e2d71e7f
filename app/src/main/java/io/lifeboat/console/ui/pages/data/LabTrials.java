package io.lifeboat.console.ui.pages.data;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.JournalRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.training.lab.ExperimentResult;
import io.lifeboat.console.application.training.lab.ExperimentSettings;
import io.lifeboat.console.application.training.lab.LabError;
import io.lifeboat.console.application.training.lab.Laboratory;
import io.lifeboat.console.ui.kit.control.ActionButton;
import io.lifeboat.console.ui.kit.control.Boxes;
import io.lifeboat.console.ui.kit.control.Converters;
import io.lifeboat.console.ui.kit.control.Inputs;
import io.lifeboat.console.ui.kit.control.LabelledField;
import io.lifeboat.console.ui.kit.control.Labels;
import io.lifeboat.console.ui.kit.control.TextTable;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.DetectionPanelMsg;
import io.lifeboat.console.ui.kit.i18n.I18n;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;
import org.jspecify.annotations.Nullable;

/** Applies one kind of damage many times, and counts the errors that each algorithm misses. */
final class LabTrials extends VBox {
  private static final KeysByName<Source> SOURCES =
      KeysByName.of(Source.class, DetectionPanelMsg.class, "source-*");
  private static final KeysByName<LabError> ERRORS =
      KeysByName.of(LabError.class, DetectionPanelMsg.class, "error-*");
  private static final int RANDOM_BYTES = 256;
  private static final int MAX_BITS = 4_096;

  private final Display display;
  private final I18n i18n;
  private final Laboratory laboratory = Laboratory.withDaemonThreads();
  private final ChoiceBox<Source> source = new ChoiceBox<>();
  private final Supplier<String> text;
  private final ChoiceBox<LabError> error = new ChoiceBox<>();
  private final TextField burst = new TextField("33");
  private final TextField trials = new TextField("100000");
  private final Label heading = Labels.wrapping("kit-title");
  private final LabelledField burstField;
  private final ActionButton run;
  private final TextTable table;
  private boolean running;
  private long seed = 1;
  private @Nullable ExperimentResult answer;

  /** The data to damage. */
  enum Source {
    TEXT,
    RANDOM,
    RECORD
  }

  LabTrials(Display display, I18n i18n, Supplier<String> text) {
    super(8);
    this.display = display;
    this.i18n = i18n;
    this.text = text;
    table =
        new TextTable(
            "lab-table",
            i18n,
            DetectionPanelMsg.LAB_ALGORITHM,
            DetectionPanelMsg.LAB_BITS,
            DetectionPanelMsg.LAB_MISSED,
            DetectionPanelMsg.LAB_RATE,
            DetectionPanelMsg.LAB_THEORY,
            DetectionPanelMsg.LAB_SPEED,
            DetectionPanelMsg.LAB_GROUND);
    run = new ActionButton("lab-run", this::run);
    burstField = field(DetectionPanelMsg.LAB_BURST, burst);
    FlowPane form =
        Boxes.flow(
            "data-form",
            choice(DetectionPanelMsg.LAB_SOURCE, source, Source.TEXT),
            choice(DetectionPanelMsg.LAB_ERROR, error, LabError.TWO_BITS),
            burstField,
            field(DetectionPanelMsg.LAB_TRIALS, trials),
            run);
    getChildren().addAll(form, heading, table);
    i18n.languageProperty().subscribe(language -> showTexts());
  }

  private <T extends Enum<T>> LabelledField choice(
      DetectionPanelMsg name, ChoiceBox<T> box, T first) {
    box.setId(name.key());
    box.getItems().setAll(first.getDeclaringClass().getEnumConstants());
    box.setValue(first);
    box.valueProperty().addListener((o, was, is) -> show());
    return new LabelledField(i18n.bind(name), box);
  }

  private LabelledField field(DetectionPanelMsg name, TextField field) {
    field.setId(name.key());
    field.setPrefColumnCount(7);
    field.textProperty().addListener((o, was, is) -> show());
    field.setOnAction(e -> run());
    return new LabelledField(i18n.bind(name), field);
  }

  private <T extends Enum<T>> StringConverter<T> createConverter(KeysByName<T> names) {
    return Converters.of(value -> i18n.text(names.key(value)));
  }

  // Input

  /** The experiment, or empty while the form is incomplete. */
  private Optional<ExperimentSettings> buildExperiment() {
    long count = Inputs.parseNumber(trials.getText(), Laboratory.MAX_TRIALS);
    int bits = (int) Inputs.parseNumber(burst.getText(), MAX_BITS);
    if (count < 1 || (error.getValue() == LabError.BURST && bits < 1)) {
      return Optional.empty();
    }
    List<String> records = records();
    String bytes =
        switch (source.getValue()) {
          case TEXT -> HexFormat.of().formatHex(text.get().getBytes(StandardCharsets.UTF_8));
          case RANDOM -> randomHex(seed);
          case RECORD -> records.isEmpty() ? "" : records.getFirst();
        };
    return bytes.length() < 4
        ? Optional.empty()
        : Optional.of(
            new ExperimentSettings(
                bytes,
                records.stream().skip(1).toList(),
                error.getValue(),
                Math.max(1, bits),
                count,
                seed));
  }

  private static String randomHex(long seed) {
    byte[] bytes = new byte[RANDOM_BYTES];
    new SplittableRandom(seed).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** The records of the selected node that were read last, even while the display is frozen. */
  private List<String> records() {
    NodeId node = display.selected();
    Fact.JournalRecords read =
        node == null ? null : display.latest().detection().records().get(node);
    return read == null
        ? List.of()
        : read.records().stream()
            .map(JournalRecord::content)
            .filter(content -> content.length() >= 4)
            .toList();
  }

  void show() {
    Labels.setShown(burstField, error.getValue() == LabError.BURST);
    boolean possible = !running && buildExperiment().isPresent();
    boolean noRecord = source.getValue() == Source.RECORD && records().isEmpty();
    run.show(
        i18n,
        running ? DetectionPanelMsg.LAB_RUNNING : DetectionPanelMsg.LAB_RUN,
        possible || running
            ? DetectionPanelMsg.LAB_RUN_LINE
            : noRecord ? DetectionPanelMsg.LAB_NO_RECORD : DetectionPanelMsg.LAB_MISSING,
        possible);
  }

  void run() {
    if (running) {
      return;
    }
    buildExperiment()
        .ifPresent(asked -> {
          running = true;
          seed++;
          show();
          laboratory.run(asked, found -> FxThread.later(() -> onResult(found)));
        });
  }

  private void onResult(ExperimentResult found) {
    running = false;
    answer = found;
    showTexts();
    show();
  }

  private void showTexts() {
    source.setConverter(createConverter(SOURCES));
    error.setConverter(createConverter(ERRORS));
    ExperimentResult found = answer;
    heading.setText(
        found == null
            ? i18n.text(DetectionPanelMsg.LAB_WORDS)
            : i18n.text(DetectionPanelMsg.LAB_RESULT, found.counted(), found.bytes()));
    table.show(found == null ? List.of() : found.rows().stream().map(this::cells).toList());
  }

  private List<String> cells(ExperimentResult.Row row) {
    return List.of(
        i18n.text(row.name()),
        i18n.number(row.bits(), 0),
        i18n.number((double) row.missed(), 0),
        formatRate(row.rate()),
        formatRate(row.theory()),
        i18n.number(row.gbPerSecond(), 2),
        i18n.text(row.source()));
  }

  /** A percentage, or a power of ten for a tiny rate. */
  private String formatRate(@Nullable Double rate) {
    if (rate == null || rate == 0) {
      return rate == null ? "?" : "0";
    }
    return rate < 1e-4
        ? String.format(Locale.ROOT, "%.1e", rate)
        : i18n.number(rate * 100, rate < 0.1 ? 3 : 1) + " %";
  }
}
