package io.lifeboat.console.application;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** What users have stored with released versions. Every later version opens all of it. */
public final class Released {
  private Released() {}

  /** Unpacks the files of the first released version. */
  public static Path unpack(Path into) throws IOException {
    return unpack("861ac11", into);
  }

  public static Path unpack(String version, Path into) throws IOException {
    try (InputStream packed = Released.class.getResourceAsStream("/released/" + version + ".zip");
        ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(packed))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = into.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
    return into;
  }
}
