package io.lifeboat.console.cli.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Restores the arguments as they were typed. Java silently replaces what the locale's encoding
 * lacks, which is all but ASCII if the locale is POSIX or not installed. Different keys would then
 * become the same.
 */
public final class ArgumentDecoder {
  private static final char REPLACEMENT = '\uFFFD';

  private ArgumentDecoder() {}

  /**
   * The arguments of this process.
   *
   * @param given as Java has decoded them
   * @throws UserErrorException if one is no valid text, or cannot be restored
   */
  public static List<String> restore(List<String> given) throws UserErrorException {
    String all = String.join("", given);
    if (all.indexOf('?') >= 0
        && System.getProperty("os.name").startsWith("Windows")
        && !localeCharset().newEncoder().canEncode(windowsCommandLine())) {
      throw new UserErrorException(CliMsg.MISTAKE_CODE_PAGE, localeCharset().name());
    }
    return all.indexOf(REPLACEMENT) < 0 ? given : restore(given, commandLine(), localeCharset());
  }

  /**
   * @param commandLine the words that started this process; empty if they are not known
   */
  static List<String> restore(List<String> given, List<byte[]> commandLine, Charset locale)
      throws UserErrorException {
    Charset meant = Terminal.charset(locale.name());
    List<String> restored = new ArrayList<>(given);
    for (int i = 0; i < given.size(); i++) {
      if (given.get(i).indexOf(REPLACEMENT) < 0) {
        continue;
      }
      // The arguments are the last words, unless Java has read them from a file.
      int word = commandLine.size() - given.size() + i;
      if (word < 0 || !new String(commandLine.get(word), locale).equals(given.get(i))) {
        throw new UserErrorException(
            meant.equals(locale) ? CliMsg.MISTAKE_ENCODING : CliMsg.MISTAKE_LOCALE,
            i + 1,
            locale.name());
      }
      try {
        restored.set(
            i, meant.newDecoder().decode(ByteBuffer.wrap(commandLine.get(word))).toString());
      } catch (CharacterCodingException _) {
        throw new UserErrorException(CliMsg.MISTAKE_ENCODING, i + 1, meant.name());
      }
    }
    return restored;
  }

  private static Charset localeCharset() {
    return Charset.forName(System.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8);
  }

  private static List<byte[]> commandLine() {
    try {
      // Each word ends with a zero, and may be empty.
      List<String> words =
          List.of(Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).split("\0", -1));
      return words.subList(0, words.size() - 1).stream()
          .map(word -> word.getBytes(ISO_8859_1))
          .toList();
    } catch (IOException e) {
      LoggerFactory.getLogger(ArgumentDecoder.class).debug("The command line is not known", e);
      return List.of();
    }
  }

  /** There, a replaced character is a question mark, which a user may also have typed. */
  @SuppressWarnings("restricted")
  private static String windowsCommandLine() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment line =
          (MemorySegment)
              Linker.nativeLinker()
                  .downcallHandle(
                      SymbolLookup.libraryLookup("kernel32", arena).findOrThrow("GetCommandLineW"),
                      FunctionDescriptor.of(ValueLayout.ADDRESS))
                  .invokeExact();
      return line.reinterpret(Integer.MAX_VALUE).getString(0, StandardCharsets.UTF_16LE);
    } catch (Throwable e) {
      LoggerFactory.getLogger(ArgumentDecoder.class).debug("The command line is not known", e);
      return "";
    }
  }
}
