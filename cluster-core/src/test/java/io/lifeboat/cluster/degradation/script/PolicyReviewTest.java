package io.lifeboat.cluster.degradation.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.model.PolicySource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each script marks its problems: «KIND» stands before the character that is reported. */
@Timeout(300)
class PolicyReviewTest {
  private static final Pattern MARK = Pattern.compile("«(\\w+)»");

  private final ScriptEngines engines = new ScriptEngines();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x = r.priority == «MISSPELT_VALUE»'batch'",
        "x = «MISSPELT_VALUE»'WRTIE' ~= r.kind",
        "x = h.level == «UNKNOWN_VALUE»'DEGRADED' or h['level'] == «UNKNOWN_VALUE»2",
        "\tlocal p, low = r.priority, 'batch' x = '中文' and p == «MISSPELT_VALUE»low",
        "local function is(q) return q.kind == «MISSPELT_VALUE»'scan' end x = is(r)",
        "local shed = {batch = true, default = 1} x = shed[«MISSPELT_VALUE»r.priority]",
        "x = r.kind == 'WRITE' or «BARE_ALTERNATIVE»'SCAN'",
        "x = r.kind == ('WRITE' or «BARE_ALTERNATIVE»'SCAN')",
        "x = r.kind ~= 'WRITE' or r.kind ~= «CONSTANT_CONDITION»'SCAN'",
        "x = h.hasQuorum and r.kind == 'WRITE' and r.kind == «CONSTANT_CONDITION»'SCAN'",
        "x = not «NEGATED_OPERAND»r.kind == 'WRITE'",
        "x = h.hasQuorum == «NOT_A_BOOLEAN»1 or h.queueDepth == «NOT_A_NUMBER»'0'",
        "x = h.errorRate > «NOT_A_RATIO»5 or h.level >= «ALPHABETICAL_ORDER»'REDUCED'",
        "if not «NUMBER_AS_CONDITION»h.queueDepth then x = 1 end",
        "if h.samples < 0 then return h.hasQuorum and «INVALID_VERDICT»'SHEDD' or 'FULL' end",
        "if h.samples < 0 then x = h.«MISSPELT_NAME»hasQorum + math.«UNKNOWN_NAME»random() end",
        "if h.samples < 0 then «UNKNOWN_NAME»print(1) end",
        "  «POSITION_OUTSIDE_LIST»table.insert({}, 5, 1)",
        "  «NON_ASCII_ORDER»x = 'z' < 'é'",
        "  «NEGATIVE_ZERO»x = 1 / -h.queueDepth",
        "x = 1 + h.«RUNTIME»hasQorum + «UNKNOWN_NAME»nosuch",
        "if h.hasQuorum then return «BAD_VERDICT»'full' end",
        "  «RUNTIME»x = {} + 1",
        "x = '中文' --[[ then ]] + «SYNTAX»then",
        "if x == 1 «SYNTAX»return 1 end",
        "x = «SYNTAX»1e",
        "x = 1 «REJECTED»\u0007",
        // Correct scripts
        "local rule = {kind = 'mine', level = 2} x = rule.kind == 'mine' and rule.level == 2",
        "local p = r.priority p = p:lower() x = p == 'batch'",
        "local function f(r) return r.kind == 'mine' and 'yes' or 'no' end x = f({}) .. f(r)",
        "local v = 'none' v = 'SHED' if h.hasQuorum then return v end",
        "x = r.kind == 'WRITE' and 'READ_ONLY' or 'SHED'",
        "x = r.kind == 'WRITE' or r.kind == 'SCAN' or not h.hasQuorum == true",
        "repeat local done = true until done x = h.errorRate <= 1 and 1 / h.samples",
        "local t = {} table.insert(t, 1, 'a') table.remove(t, 1) table.remove(t, #t)"
      })
  void locatesLuaProblems(String line) {
    assertMarked(Sources.lua("function decide(r, h)\n" + line + "\nreturn 'FULL' end"));
  }

  @ParameterizedTest
  @NeedsPython
  @ValueSource(
      strings = {
        "x = r.priority == «MISSPELT_VALUE»'batch'",
        "x = '中文😀' and «MISSPELT_VALUE»'WRTIE' != r.kind",
        "x = r.kind in ('WRITE', «UNKNOWN_VALUE»'READ')",
        "low = ('batch', 'NORMAL'); p = r.priority; x = p not in «MISSPELT_VALUE»low",
        "x = r.kind in («MISSPELT_VALUE»'scan') or «UNKNOWN_VALUE»'read' in r.kind",
        "match h.level:\n  case 'NORMAL' | «MISSPELT_VALUE»'READONLY': pass",
        "x = r.priority is «IDENTITY»'BATCH' or h.samples is not «IDENTITY»500",
        "x = r.kind == 'WRITE' or «BARE_ALTERNATIVE»'SCAN'",
        "x = r.kind == ('WRITE' or «BARE_ALTERNATIVE»'SCAN')",
        "x = r.kind != 'WRITE' or r.kind != «CONSTANT_CONDITION»'SCAN'",
        "x = h.hasQuorum == «NOT_A_BOOLEAN»'True' or 0 < h.diskFreeRatio < «NOT_A_RATIO»10",
        "if h.samples < 0: return 'FULL' if h.hasQuorum else «INVALID_VERDICT»'SHEDD'",
        "if h.hasQuorum: return «BAD_VERDICT»'full'",
        "if '中文' and «REJECTED»h.hasQorum or «REJECTED»nosuch:\n  «REJECTED»import os",
        "x = «REJECTED»h.samples % 2 or r.kind == «MISSPELT_VALUE»'scan'",
        "x: «REJECTED»print(1) = 1",
        "s: str = 'x'; x = «REJECTED»s * 999999999",
        "x = '中文' + «SYNTAX»= 1",
        "«RUNTIME»x = 1 / 0",
        // Correct scripts
        "x = 'READ' in r.kind or r.kind in ('WRITE') or 'BATCH' in (r.kind, r.priority)",
        "x = h.hasQuorum is True or h.hasQuorum == 1 or h.samples is None",
        "p = r.priority; p = 'batch'; x = p == 'batch'",
        "x = r.kind == 'WRITE' and 'READ_ONLY' or 'SHED'",
        "if h.queueDepth: pass"
      })
  void locatesPythonProblems(String line) {
    assertMarked(Sources.python("def decide(r, h):\n " + line + "\n return 'FULL'"));
  }

  @Test
  void findsLuaFieldsUnderOtherParameterNames() {
    assertMarked(
        Sources.lua(
            """
            LOW = "batch"
            decide = function(request, health)
              return request.priority == «MISSPELT_VALUE»LOW and "SHED" or "FULL"
            end\
            """));
  }

  @Test
  void suggestsNearestValue() {
    String text = "function decide(r, h) return r.priority == 'batch' and 'SHED' or 'FULL' end";
    assertThat(engines.review(Sources.lua(text)).warnings().getFirst().arguments())
        .containsExactly("r.priority", "\"batch\"", "\"BATCH\"");
  }

  @Test
  void longChainsAreChecked() {
    String chain = "a = true x = a" + " and a".repeat(2_500);
    assertThat(engines.check(Sources.lua(chain + " function decide(r, h) return 'FULL' end")))
        .isEmpty();
  }

  @Test
  void limitsUsagesInLua() {
    String text =
        "function decide(r, h) t = {" + "scan=1,".repeat(500) + "} " + "x=t[r.kind] ".repeat(500);
    PolicySource source = Sources.lua(text + "return 'FULL' end");
    assertThat(LuaUsages.find(source)).hasSize(Usage.MAX_COUNT);
    assertThat(engines.review(source).errors()).isEmpty();
  }

  @Test
  @NeedsPython
  void manyUsagesDoNotRefusePythonPolicy() {
    String text =
        "T = ("
            + "'x',".repeat(1_500)
            + ")\ndef decide(r, h):\n"
            + " x = r.kind in T\n".repeat(200);
    PolicyReview review = engines.review(Sources.python(text + " return 'FULL'"));
    assertThat(review.errors()).isEmpty();
    assertThat(review.warnings()).isNotEmpty();
  }

  private void assertMarked(PolicySource marked) {
    List<String> expected = new ArrayList<>();
    List<String> lines = marked.text().lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher mark = MARK.matcher(lines.get(i));
      while (mark.find()) {
        String before = MARK.matcher(lines.get(i).substring(0, mark.start())).replaceAll("");
        expected.add(problem(i + 1, before.codePointCount(0, before.length()) + 1, mark.group(1)));
      }
    }
    String text = MARK.matcher(marked.text()).replaceAll("");
    PolicyReview review = engines.review(PolicySource.of("p", marked.language(), text));
    List<String> found = new ArrayList<>();
    review
        .errors()
        .forEach(e -> found.add(problem(e.fault().line(), e.column(), e.fault().kind())));
    review.warnings().forEach(w -> found.add(problem(w.line(), w.column(), w.kind())));
    assertThat(found).as(text).containsExactlyInAnyOrderElementsOf(expected);
  }

  private static String problem(int line, int column, Object kind) {
    return line + ":" + column + " " + kind;
  }
}
