package io.lifeboat.console.application.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnerOnlyTest {
  private static final UserPrincipal ADMINISTRATORS = () -> "BUILTIN\\Administrators";
  private static final UserPrincipal USER = () -> "LAPTOP\\ada";

  @Test
  void userKeepsAccessToFolderOfElevatedProcessAndToItsFiles() {
    assertThat(OwnerOnly.fullAccess(ADMINISTRATORS, Optional.of(USER), true))
        .allMatch(entry -> entry.permissions().contains(AclEntryPermission.WRITE_ACL))
        .allMatch(entry -> entry.flags().contains(AclEntryFlag.FILE_INHERIT))
        .extracting(AclEntry::principal)
        .containsExactly(ADMINISTRATORS, USER);
  }

  @Test
  void nobodyElseGetsAccessToUsersOwnFile() {
    assertThat(OwnerOnly.fullAccess(USER, Optional.of(USER), false))
        .extracting(AclEntry::principal)
        .containsExactly(USER);
  }
}
