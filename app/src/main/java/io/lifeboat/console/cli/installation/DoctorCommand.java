package io.lifeboat.console.cli.installation;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.cli.common.BaseCommand;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.CommandContext;
import io.lifeboat.console.cli.common.ExitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the information needed for a bug report. */
@Command(description = "${cli.doctor-about}", footer = "${cli.doctor-footer}")
public final class DoctorCommand extends BaseCommand {
  private static final long MIB = 1 << 20;

  @Option(names = "--json", arity = "0", description = "${cli.option-json}")
  private boolean json;

  public DoctorCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    Map<DoctorItem, Object> found = MachineReport.ofThisMachine().collect();
    if (json) {
      Map<String, Object> named = new LinkedHashMap<>();
      found.forEach(
          (what, value) -> named.put(what.name().toLowerCase(Locale.ROOT), toJsonValue(value)));
      terminal.out().println(JsonMappers.INDENTED.writeValueAsString(named));
    } else {
      List<List<String>> rows =
          found.entrySet().stream()
              .map(entry -> List.of(messages.get(entry.getKey().label()), format(entry.getValue())))
              .toList();
      int width = rows.stream().mapToInt(row -> Columns.width(row.getFirst())).max().orElse(0);
      for (List<String> row : rows) {
        terminal.out().println(Columns.padRight(row.getFirst(), width) + "  " + row.getLast());
      }
    }
    return ExitCode.HOLDS;
  }

  private static Object toJsonValue(Object value) {
    return value instanceof MachineReport.Bytes size ? size.bytes() : value;
  }

  private String format(Object value) {
    return switch (value) {
      case Boolean truth -> messages.get(truth ? CliMsg.DOCTOR_YES : CliMsg.DOCTOR_NO);
      case MachineReport.Bytes size -> format(size);
      case MachineReport.Ports ports ->
          messages.get(CliMsg.DOCTOR_PORTS_FREE, ports.free(), ports.tried());
      case MachineReport.PathSpace place ->
          messages.get(
              place.exists()
                  ? place.writable() ? CliMsg.DOCTOR_PLACE : CliMsg.DOCTOR_PLACE_READ_ONLY
                  : place.writable() ? CliMsg.DOCTOR_PLACE_NOT_YET : CliMsg.DOCTOR_PLACE_NOT_MADE,
              place.path(),
              format(place.free()));
      case List<?> list ->
          list.isEmpty()
              ? messages.get(CliMsg.DOCTOR_NONE)
              : String.join(", ", list.stream().map(String::valueOf).toList());
      default -> value.toString().isEmpty() ? messages.get(CliMsg.DOCTOR_NONE) : value.toString();
    };
  }

  private String format(MachineReport.Bytes size) {
    return size.bytes() < 0
        ? messages.get(CliMsg.DOCTOR_NOT_KNOWN)
        : messages.get(CliMsg.DOCTOR_MIB, size.bytes() / MIB);
  }
}
