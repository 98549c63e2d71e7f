package io.lifeboat.console.application.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the programs that users run. A test is skipped if its program is not installed. */
public final class Programs {
  private Programs() {}

  record Result(int code, String output) {}

  /** What curl received. The status is 0 without a response. */
  public record Reply(int status, String head, String body) {}

  public static void assumeInstalled(String program) {
    assumeTrue(
        Pattern.compile(File.pathSeparator)
            .splitAsStream(System.getenv("PATH"))
            .anyMatch(folder -> new File(folder, program).canExecute()),
        program + " is not installed");
  }

  static Result run(String input, List<String> command) throws Exception {
    assumeInstalled(command.getFirst());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output);
  }

  /** Runs a command line that starts with curl in a shell, without the user's settings. */
  public static Reply curl(String line) throws Exception {
    assumeInstalled("curl");
    String output =
        run(line.replaceFirst("^curl(\\.exe)?", "curl -q -s -i -m 90 --noproxy '*'"), List.of("sh"))
            .output();
    Matcher reply = Pattern.compile("(?s)HTTP/1.1 ([2-5]\\d\\d)(.*?)\r\n\r\n(.*)").matcher(output);
    return reply.find()
        ? new Reply(
            Integer.parseInt(reply.group(1)),
            reply.group(2).toLowerCase(Locale.ROOT),
            reply.group(3))
        : new Reply(0, "", output);
  }
}
