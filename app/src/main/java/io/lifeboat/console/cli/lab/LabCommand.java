package io.lifeboat.console.cli.lab;

import io.lifeboat.cluster.detection.checksum.ChecksumLab;
import io.lifeboat.cluster.detection.checksum.ErrorKind;
import io.lifeboat.cluster.detection.checksum.LabReport;
import io.lifeboat.cluster.storage.journal.RecordLocations;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.OptionValues;
import io.lifeboat.console.cli.common.Range;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The checksum laboratory on the command line. */
@Command(
    name = "checksums",
    description = "${cli.lab-checksums-about}",
    exitCodeList = "0:${cli.exit-measured}",
    footer = "${cli.lab-checksums-footer}")
final class LabCommand extends BaseCommand {
  private static final String BYTES = "--bytes";
  private static final String TEXT = "--text";
  private static final String RECORD = "--record";
  private static final ErrorKind DEFAULT_KIND = ErrorKind.TWO_BITS;
  private static final int DEFAULT_BURST = 32;
  private static final int DEFAULT_BYTES = 256;
  private static final int MAX_BYTES = 1 << 20;
  private static final int DEFAULT_TRIALS = 100_000;
  private static final int MAX_TRIALS = 100_000_000;

  /** Other records of the same journal, used for misdirected writes. */
  private static final int OTHERS = 1_000;

  @Option(names = "--error", paramLabel = "KIND", description = "${cli.option-lab-error}")
  private ErrorKind kind = DEFAULT_KIND;

  @Option(names = "--burst", paramLabel = "N", description = "${cli.option-lab-burst}")
  @Range(min = 1, max = ChecksumLab.MAX_BURST_BITS)
  private int burst = DEFAULT_BURST;

  @Option(names = BYTES, paramLabel = "N", description = "${cli.option-lab-bytes}")
  @Range(min = 2, max = MAX_BYTES)
  private @Nullable Integer bytes;

  @Option(names = TEXT, paramLabel = "TEXT", description = "${cli.option-lab-text}")
  private @Nullable String text;

  @Option(names = RECORD, paramLabel = "DIR:INDEX", description = "${cli.option-lab-record}")
  private @Nullable String record;

  @Option(names = "--trials", paramLabel = "N", description = "${cli.option-lab-trials}")
  @Range(min = 1, max = MAX_TRIALS)
  private int trials = DEFAULT_TRIALS;

  @Option(names = "--seed", paramLabel = "N", description = "${cli.option-run-seed}")
  private long seed = anySeed();

  @Option(names = "--json", arity = "0", description = "${cli.option-json}")
  private boolean json;

  LabCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected List<Text> helpArguments() {
    return List.of(
        Text.of(
            CliMsg.OPTION_LAB_ERROR,
            String.join(", ", OptionValues.words(ErrorKind.class)),
            KeywordMatcher.normalize(DEFAULT_KIND.name())),
        Text.of(CliMsg.OPTION_LAB_BURST, ChecksumLab.MAX_BURST_BITS, DEFAULT_BURST),
        Text.of(CliMsg.OPTION_LAB_BYTES, MAX_BYTES, DEFAULT_BYTES),
        Text.of(CliMsg.OPTION_LAB_TRIALS, MAX_TRIALS, DEFAULT_TRIALS));
  }

  @Override
  protected int run() throws UserErrorException {
    LabReport report = createLab().run(kind, burst, trials, seed);
    if (json) {
      terminal.out().println(JsonMappers.INDENTED.writeValueAsString(report));
    } else {
      new LabTable(terminal.out(), messages).print(report);
    }
    return ExitCode.HOLDS;
  }

  private ChecksumLab createLab() throws UserErrorException {
    if (Stream.of(bytes, text, record).filter(Objects::nonNull).count() > 1) {
      throw new UserErrorException(
          CliMsg.MISTAKE_ONE_INPUT, String.join(", ", BYTES, TEXT, RECORD));
    }
    if (record != null) {
      return ofRecord(record);
    }
    if (text != null) {
      return of(text.getBytes(StandardCharsets.UTF_8), List.of());
    }
    return ChecksumLab.ofRandomBytes(bytes == null ? DEFAULT_BYTES : bytes, seed);
  }

  private static ChecksumLab of(byte[] input, List<byte[]> others) throws UserErrorException {
    if (input.length < 2) {
      throw new UserErrorException(CliMsg.MISTAKE_TOO_SHORT);
    }
    return new ChecksumLab(input, others);
  }

  /** A real record. Misdirected writes use other records of the same journal. */
  private static ChecksumLab ofRecord(String requested) throws UserErrorException {
    int colon = requested.lastIndexOf(':');
    if (colon < 1) {
      throw invalidRecordError(requested, "");
    }
    try {
      long index = Long.parseLong(requested.substring(colon + 1));
      Path directory = Path.of(requested.substring(0, colon));
      byte[] input = RecordLocations.content(directory, index);
      List<byte[]> others = new ArrayList<>();
      for (RecordLocations.Location place : RecordLocations.of(directory)) {
        if (place.index() != index && others.size() < OTHERS) {
          others.add(place.content());
        }
      }
      return of(input, others);
    } catch (NumberFormatException e) {
      throw invalidRecordError(requested, requested.substring(colon + 1)).causedBy(e);
    } catch (IOException e) {
      throw invalidRecordError(requested, FileErrorText.of(e)).causedBy(e);
    }
  }

  private static UserErrorException invalidRecordError(String requested, Object reason) {
    return new UserErrorException(CliMsg.MISTAKE_RECORD, RECORD, requested, reason);
  }
}
