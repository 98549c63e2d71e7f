package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.text.NotTextException;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.policy.PolicyFiles;
import io.lifeboat.console.cli.common.CliMsg;
import io.lifeboat.console.cli.common.PathArgument;
import io.lifeboat.console.cli.common.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the policy that the user names. */
final class PolicyFinder {
  private static final int MAX_NAME = 40;

  private PolicyFinder() {}

  /** A policy in a file, or one that comes with Lifeboat. */
  static PolicySource find(String requested) throws UserErrorException {
    Path file =
        PathArgument.find(
                requested, List.of(PolicyLanguage.LUA.suffix(), PolicyLanguage.PYTHON.suffix()))
            .orElse(PathArgument.of(requested));
    if (Files.isDirectory(file)) {
      throw new UserErrorException(CliMsg.MISTAKE_IS_DIRECTORY, requested);
    }
    Optional<PolicySource> shipped = BuiltInPolicies.find(requested);
    if (!Files.exists(file) && shipped.isPresent()) {
      return shipped.get();
    }
    PolicyLanguage language =
        PolicyLanguage.ofFile(String.valueOf(file.getFileName()))
            .orElseThrow(() -> new UserErrorException(CliMsg.MISTAKE_POLICY_ENDING, requested));
    String fileName = String.valueOf(file.getFileName());
    String stem = fileName.substring(0, fileName.length() - language.suffix().length());
    String name = stem.isBlank() ? fileName : stem;
    return PolicySource.of(
        name.length() > MAX_NAME ? name.substring(0, MAX_NAME) : name,
        language,
        readText(requested, file));
  }

  private static String readText(String requested, Path file) throws UserErrorException {
    try {
      return PolicyFiles.readText(file);
    } catch (TextTooLongException e) {
      throw new UserErrorException(
              CliMsg.MISTAKE_POLICY_TOO_LARGE, requested, PolicySource.MAX_BYTES)
          .causedBy(e);
    } catch (NotTextException e) {
      throw new UserErrorException(CliMsg.MISTAKE_NO_UTF8, requested, e.line(), e.column())
          .causedBy(e);
    } catch (IOException e) {
      throw UserErrorException.cannotRead(requested, e);
    }
  }
}
