package io.lifeboat.console.application.files;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;

/** A format that the user can choose for a file. */
public interface OutputFormat {
  /** The kind of file that it may replace. */
  OutputKind kind();

  /** The file extension, with its dot. */
  default String suffix() {
    return "." + kind().format().toLowerCase(Locale.ROOT);
  }

  /** The format that the extension of this file asks for. */
  static <F extends Enum<F> & OutputFormat> Optional<F> ofFile(Class<F> formats, String file) {
    String name = file.strip().toLowerCase(Locale.ROOT);
    return EnumSet.allOf(formats).stream().filter(each -> name.endsWith(each.suffix())).findFirst();
  }
}
