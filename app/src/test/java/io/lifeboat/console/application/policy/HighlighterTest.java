package io.lifeboat.console.application.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.console.application.policy.Highlighter.Kind;
import io.lifeboat.console.application.policy.Highlighter.Token;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class HighlighterTest {
  private static List<String> words(PolicyLanguage language, String text, Kind kind) {
    return Highlighter.tokens(language, text).stream()
        .filter(token -> token.kind() == kind)
        .map(token -> text.substring(token.start(), token.end()))
        .toList();
  }

  @Test
  void classifiesLuaTokens() {
    String text =
        """
        --[[ two
        lines ]] local x = 0x1F + 2.5e-3 -- rest
        if not h.hasQuorum then return "SHED" else return 'a \\' b' end
        s = [==[ ]] long ]==]
        """;
    assertThat(words(PolicyLanguage.LUA, text, Kind.COMMENT))
        .containsExactly("--[[ two\nlines ]]", "-- rest");
    assertThat(words(PolicyLanguage.LUA, text, Kind.NUMBER)).containsExactly("0x1F", "2.5e-3");
    assertThat(words(PolicyLanguage.LUA, text, Kind.KNOWN))
        .containsExactly("hasQuorum", "\"SHED\"");
    assertThat(words(PolicyLanguage.LUA, text, Kind.STRING))
        .containsExactly("'a \\' b'", "[==[ ]] long ]==]");
    assertThat(words(PolicyLanguage.LUA, text, Kind.KEYWORD))
        .containsExactly("local", "if", "not", "then", "return", "else", "return", "end");
  }

  @Test
  void classifiesPythonTokens() {
    String text =
        """
        '''a
        text'''
        def decide(r, h):  # why
            return "FULL" if r.kind == "WRITE" and True else "else"
        """;
    assertThat(words(PolicyLanguage.PYTHON, text, Kind.STRING))
        .containsExactly("'''a\ntext'''", "\"else\"");
    assertThat(words(PolicyLanguage.PYTHON, text, Kind.KNOWN))
        .containsExactly("decide", "\"FULL\"", "kind", "\"WRITE\"");
    assertThat(words(PolicyLanguage.PYTHON, text, Kind.COMMENT)).containsExactly("# why");
    assertThat(words(PolicyLanguage.PYTHON, text, Kind.KEYWORD))
        .containsExactly("def", "return", "if", "and", "True", "else");
  }

  @Test
  void highlightsKnownWordsOnlyAsFieldsOrValues() {
    assertThat(words(PolicyLanguage.LUA, "local kind = level", Kind.KNOWN)).isEmpty();
    assertThat(words(PolicyLanguage.LUA, "h.queueDepth > h.queue", Kind.KNOWN))
        .containsExactly("queueDepth");
    assertThat(words(PolicyLanguage.LUA, "\"FULL", Kind.KNOWN)).isEmpty();
  }

  @Test
  void unterminatedStringEndsAtEndOfLine() {
    assertThat(words(PolicyLanguage.LUA, "x = \"abc\nreturn", Kind.STRING))
        .containsExactly("\"abc");
    assertThat(words(PolicyLanguage.PYTHON, "x = '\\", Kind.STRING)).containsExactly("'\\");
  }

  @Property(tries = 300)
  void tokensNeverOverlapOrExceedTextBounds(@ForAll PolicyLanguage language, @ForAll String text) {
    int at = 0;
    for (Token token : Highlighter.tokens(language, text)) {
      assertThat(token.start()).isGreaterThanOrEqualTo(at);
      assertThat(token.end()).isGreaterThan(token.start()).isLessThanOrEqualTo(text.length());
      at = token.end();
    }
  }
}
