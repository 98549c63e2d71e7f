package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names for damage, its detection and its repair. */
public final class RecoveryFormatter {
  private static final KeysByName<FilePart> PARTS =
      KeysByName.of(FilePart.class, DetectionMsg.class, "part-*");
  private static final KeysByName<FileDamage> DAMAGES =
      KeysByName.of(FileDamage.class, DetectionMsg.class, "damage-*");
  private static final KeysByName<RepairKind> REPAIRS =
      KeysByName.of(RepairKind.class, DetectionMsg.class, "repair-*");

  private static final Pattern CHECKSUM = Pattern.compile("\\p{XDigit}{8,}");

  private RecoveryFormatter() {}

  public static Text of(Fact.RepairWaiting wait) {
    return Text.of(DetectionMsg.REPAIR_WAITING, wait.node(), Phrases.toText(wait.explanation()));
  }

  public static Text of(FilePart part) {
    return PARTS.text(part);
  }

  /** A kind of damage, as part of a sentence. */
  public static Text of(Finding finding) {
    String file = finding.file();
    long index = finding.index() == null ? 0 : finding.index();
    return switch (finding.kind()) {
      case CORRUPT_RECORD ->
          Text.of(
              DetectionMsg.FOUND_CORRUPT_RECORD,
              index,
              file,
              finding.offset(),
              finding.length(),
              orDash(finding.stored()),
              orDash(finding.computed()),
              finding.hidden());
      case TORN_TAIL -> Text.of(DetectionMsg.FOUND_TORN_TAIL, file, finding.offset());
      case BAD_SEGMENT_HEADER -> Text.of(DetectionMsg.FOUND_BAD_HEADER, file);
      case MISSING_SEGMENT -> Text.of(DetectionMsg.FOUND_MISSING_SEGMENT, file);
      case MISSING_PREFIX -> Text.of(DetectionMsg.FOUND_MISSING_PREFIX, index);
      case MISSING_TAIL -> Text.of(DetectionMsg.FOUND_MISSING_TAIL, index);
      case INCOMPLETE_SNAPSHOT -> Text.of(DetectionMsg.FOUND_INCOMPLETE_SNAPSHOT, file);
      case CHANGED_SINCE_SEALED -> Text.of(DetectionMsg.FOUND_CHANGED, file, finding.offset());
      case BAD_SNAPSHOT -> Text.of(DetectionMsg.FOUND_BAD_SNAPSHOT, file);
      case BAD_VOTE -> Text.of(DetectionMsg.FOUND_BAD_VOTE, file);
      case LOST_VOTE -> Text.of(DetectionMsg.FOUND_LOST_VOTE, file);
      case BAD_CONFIGURATION -> Text.of(DetectionMsg.FOUND_BAD_CONFIGURATION, file);
      case EMPTY_DISK -> Text.of(DetectionMsg.FOUND_EMPTY_DISK);
      case BAD_SEALS -> Text.of(DetectionMsg.FOUND_BAD_SEALS, file);
      case CHANGED_VALUE ->
          Text.of(
              DetectionMsg.FOUND_CHANGED_VALUE,
              file,
              orDash(finding.stored()),
              orDash(finding.computed()));
    };
  }

  /**
   * Whether both of its values are checksums. Others describe a file, such as its term and vote.
   */
  public static boolean hasChecksums(Finding finding) {
    return Stream.of(finding.stored(), finding.computed())
        .allMatch(value -> value != null && CHECKSUM.matcher(value).matches());
  }

  private static String orDash(@Nullable String checksum) {
    return checksum == null ? "–" : checksum;
  }

  /** A kind of injected file damage, as a noun. */
  public static Text of(FileDamage damage) {
    return DAMAGES.text(damage);
  }

  public static Text of(RepairKind repair) {
    return REPAIRS.text(repair);
  }
}
