package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.compiler.LuaC;

/** Compiles Lua, and adds what LuaJ's syntax errors lack: the token and its column. */
final class LuaCompiler {
  private static final String CHUNK = "policy";
  private static final Pattern AT_LINE =
      Pattern.compile("^@?policy:(\\d+):? (.*)$", Pattern.DOTALL);

  /** LuaJ names a token by its number. This is the number of the end of the file. */
  private static final String UNEXPECTED_END = "unexpected symbol 286 ";

  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "(?:--)?\\[(=*+)\\[.*?(?:]\\1]|\\z)",
              "--[^\\n]*+",
              "\"(?:\\\\.|[^\"\\\\\\n])*+\"?",
              "'(?:\\\\.|[^'\\\\\\n])*+'?",
              "\\d[\\w.]*+|\\w++",
              "\\.{2,3}|[=~<>]=|::|\\S"),
          Pattern.DOTALL);

  private final PolicySource source;
  private final SourceStream stream;

  private LuaCompiler(PolicySource source) {
    this.source = source;
    this.stream = new SourceStream(source, CHUNK);
  }

  static Prototype compile(PolicySource source) throws PolicyFaultException {
    return new LuaCompiler(source).compile();
  }

  private Prototype compile() throws PolicyFaultException {
    // The compiler needs no globals. These only keep it from looking for any.
    Globals globals = LuaLibrary.globals(new LuaGuard());
    LuaC.install(globals);
    try {
      return globals.compilePrototype(stream, "@" + CHUNK);
    } catch (NumberFormatException e) {
      throw syntaxError(lastToken().map(this::lineOf).orElse(0), "malformed number", e);
    } catch (LuaError e) {
      Matcher atLine = AT_LINE.matcher(String.valueOf(e.getMessage()));
      throw atLine.matches()
          ? syntaxError(Integer.parseInt(atLine.group(1)), reword(atLine.group(2)), e)
          : syntaxError(0, String.valueOf(e.getMessage()), e);
    } catch (IOException | RuntimeException | StackOverflowError e) {
      throw syntaxError(0, "cannot be compiled (" + e + ")", e);
    }
  }

  private String reword(String message) {
    if (message.startsWith(UNEXPECTED_END)) {
      return "unexpected end of the file";
    }
    if (message.startsWith("unexpected symbol")) {
      return "unexpected symbol "
          + lastToken().map(token -> VerdictParser.quote(token.group())).orElse("");
    }
    return message.replace("'<eos>'", "end of the file");
  }

  /** The token at which the compiler stopped. */
  private Optional<MatchResult> lastToken() {
    int end = stream.consumedText().length();
    return TOKEN
        .matcher(source.text())
        .results()
        .takeWhile(token -> token.start() < end)
        .filter(token -> !token.group().startsWith("--"))
        .reduce((earlier, later) -> later);
  }

  private int lineOf(MatchResult token) {
    return (int) source.text().substring(0, token.start() + 1).lines().count();
  }

  private int columnOf(MatchResult token) {
    int lineStart = source.text().lastIndexOf('\n', token.start()) + 1;
    return source.text().codePointCount(lineStart, token.start()) + 1;
  }

  private PolicyFaultException syntaxError(int line, String message, Throwable cause) {
    int column = lastToken().filter(token -> lineOf(token) == line).map(this::columnOf).orElse(0);
    return new PolicyFaultException(
        PolicyFault.of(source, line, PolicyFault.Kind.SYNTAX, message), column, cause);
  }
}
