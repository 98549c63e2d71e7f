package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.text.Words;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Reads {@code --algorithm}. */
public final class AlgorithmOption {
  public static final String OPTION = "--algorithm";

  private AlgorithmOption() {}

  public static void addTo(CommandSpec command, Grammar grammar) {
    grammar.value(command, OPTION, "NAME", CliMsg.OPTION_ALGORITHM);
  }

  public static Algorithm of(ParseResult parsed, Algorithm byDefault) throws UserMistakeException {
    String word = Grammar.text(parsed, OPTION);
    return word == null ? byDefault : named(OPTION, word);
  }

  public static Algorithm named(String option, String word) throws UserMistakeException {
    for (Algorithm algorithm : Algorithm.values()) {
      if (algorithm.word().equals(Words.plain(word))) {
        return algorithm;
      }
    }
    throw new UserMistakeException(
        CliMsg.MISTAKE_WORD, option, Algorithm.RAFT.word(), Algorithm.PAXOS.word(), word);
  }
}
