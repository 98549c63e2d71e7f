package io.lifeboat.console.cli.common;

import java.io.FileDescriptor;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.slf4j.LoggerFactory;

/** An output stream of this process. */
public enum StandardStream {
  STDOUT(1),
  STDERR(2);

  private final int number;

  StandardStream(int number) {
    this.number = number;
  }

  public FileDescriptor descriptor() {
    return this == STDOUT ? FileDescriptor.out : FileDescriptor.err;
  }

  /** The terminal's encoding. A file or a pipe gets UTF-8, which Lifeboat reads. */
  public Charset charset() {
    Charset local =
        Terminal.charset(System.getProperty(name().toLowerCase(Locale.ROOT) + ".encoding", ""));
    return local.equals(StandardCharsets.UTF_8) || Terminal.isAttached() || isTerminal()
        ? local
        : StandardCharsets.UTF_8;
  }

  /** Java only tells whether input and output are both a terminal. This call slows the start. */
  @SuppressWarnings("restricted")
  private boolean isTerminal() {
    if (!StandardStream.class.getModule().isNativeAccessEnabled()) {
      // Java would print a warning. All launchers enable it.
      return false;
    }
    try {
      Linker linker = Linker.nativeLinker();
      SymbolLookup library = linker.defaultLookup();
      MemorySegment isatty = library.find("isatty").or(() -> library.find("_isatty")).orElseThrow();
      FunctionDescriptor type = FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
      return (int) linker.downcallHandle(isatty, type).invokeExact(number) != 0;
    } catch (Throwable e) {
      LoggerFactory.getLogger(StandardStream.class).debug("isatty cannot be called", e);
      return false;
    }
  }
}
