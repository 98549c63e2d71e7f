package io.lifeboat.console.application.files;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes a file or folder to all other users of the machine. */
public final class OwnerOnly {
  private static final Logger log = LoggerFactory.getLogger(OwnerOnly.class);

  private OwnerOnly() {}

  /** Returns the path. Does nothing on a file system without permissions. */
  public static Path restrict(Path path) throws IOException {
    boolean folder = Files.isDirectory(path);
    PosixFileAttributeView posix = Files.getFileAttributeView(path, PosixFileAttributeView.class);
    AclFileAttributeView windows = Files.getFileAttributeView(path, AclFileAttributeView.class);
    if (posix != null) {
      posix.setPermissions(PosixFilePermissions.fromString(folder ? "rwx------" : "rw-------"));
    } else if (windows != null) {
      // What an elevated process creates belongs to Administrators, which the user otherwise is
      // not.
      windows.setAcl(fullAccess(windows.getOwner(), currentUser(path.getFileSystem()), folder));
    }
    return path;
  }

  static List<AclEntry> fullAccess(
      UserPrincipal owner, Optional<UserPrincipal> user, boolean folder) {
    AclEntry.Builder entry =
        AclEntry.newBuilder()
            .setType(AclEntryType.ALLOW)
            .setPermissions(AclEntryPermission.values());
    if (folder) {
      entry.setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }
    return Stream.concat(Stream.of(owner), user.stream())
        .distinct()
        .map(each -> entry.setPrincipal(each).build())
        .toList();
  }

  /** With its domain, because a machine may have the name of its user. */
  private static Optional<UserPrincipal> currentUser(FileSystem files) {
    String domain = System.getenv("USERDOMAIN");
    String name = (domain == null ? "" : domain + "\\") + System.getProperty("user.name");
    try {
      return Optional.of(files.getUserPrincipalLookupService().lookupPrincipalByName(name));
    } catch (IOException e) {
      log.debug("The account {} is not known", name, e);
      return Optional.empty();
    }
  }
}
