package io.lifeboat.console.cli.common;

import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.text.Messages;
import java.io.Console;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The output streams of the command line. Both are {@link TerminalWriter}s.
 *
 * @param isInteractive whether a person reads along, and not a file or a pipe
 */
public record Terminal(PrintWriter out, PrintWriter err, boolean isInteractive) {
  public Terminal {
    out = new TerminalWriter(out);
    err = new TerminalWriter(err);
  }

  public Terminal(PrintWriter out, PrintWriter err) {
    this(out, err, false);
  }

  static boolean isAttached() {
    return Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
  }

  /** The process's standard streams. */
  public static Terminal system() {
    return new Terminal(writer(StandardStream.STDOUT), writer(StandardStream.STDERR), isAttached());
  }

  /** Prints a line in UTF-8 and without escapes, whatever the locale. Not for a screen. */
  public void printUnchanged(String line) {
    PrintWriter unfiltered = TerminalWriter.unfiltered(out);
    if (unfiltered instanceof SystemWriter system) {
      system.writeBytes(line.getBytes(StandardCharsets.UTF_8));
    } else {
      unfiltered.print(line);
    }
    unfiltered.println();
  }

  /**
   * The final exit code. A failed write to standard output is an error, unless the reader closed
   * the pipe.
   */
  public int finalExitCode(int exitCode, Messages messages) {
    out.flush();
    if (exitCode != ExitCode.HOLDS || !out.checkError()) {
      return exitCode;
    }
    IOException failure =
        TerminalWriter.unfiltered(out) instanceof SystemWriter system ? system.failure() : null;
    if (failure != null && String.valueOf(failure.getMessage()).contains("Broken pipe")) {
      return exitCode;
    }
    Object reason = failure == null ? "I/O" : FileErrorText.of(failure);
    UserErrorPrinter.print(this, messages.get(CliMsg.MISTAKE_OUTPUT, reason));
    return ExitCode.USAGE;
  }

  private static PrintWriter writer(StandardStream stream) {
    return new SystemWriter(
        new FailureRecordingOutput(new FileOutputStream(stream.descriptor())), stream.charset());
  }

  /** Java treats a locale without an encoding as ASCII, but modern terminals use UTF-8. */
  public static Charset charset(String name) {
    try {
      Charset charset = Charset.forName(name);
      return charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
      return StandardCharsets.UTF_8;
    }
  }

  /** Remembers the cause of a failed write, which a print writer discards. */
  private static final class FailureRecordingOutput extends FilterOutputStream {
    private volatile @Nullable IOException failure;

    FailureRecordingOutput(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      try {
        out.write(bytes, from, length);
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }
  }

  private static final class SystemWriter extends PrintWriter {
    private final FailureRecordingOutput output;

    SystemWriter(FailureRecordingOutput output, Charset charset) {
      super(new AsciiFallbackWriter(output, charset), true);
      this.output = output;
    }

    void writeBytes(byte[] bytes) {
      flush();
      try {
        output.write(bytes);
      } catch (IOException _) {
        setError();
      }
    }

    @Nullable IOException failure() {
      return output.failure;
    }
  }
}
