package io.lifeboat.cluster.degradation.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.graalvm.polyglot.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Small scripts give the results that the reference implementations of their languages gave. */
@Timeout(300)
class ReferenceScriptsTest {
  private static final String ERROR = "error";
  private static final RequestClass REQUEST =
      new RequestClass(RequestKind.WRITE, RequestPriority.CRITICAL);

  private static final Set<PolicyWarning.Kind> DIFFERENCES =
      Set.of(
          PolicyWarning.Kind.IDENTITY,
          PolicyWarning.Kind.NEGATIVE_ZERO,
          PolicyWarning.Kind.NON_ASCII_ORDER,
          PolicyWarning.Kind.POSITION_OUTSIDE_LIST);

  private final ScriptEngines engines = new ScriptEngines();

  /** A policy that returns a valid verdict only if the script gives the wanted values. */
  private static PolicySource luaPolicy(String script, String wanted) {
    return Sources.lua(
        """
        local function pack(...) return {n = select("#", ...), ...} end
        function decide(r, h)
          local got, want = pack(pcall(function() %s end)), pack(%s)
          local same, shown = got[1] == want[1] and (got.n == want.n or not got[1]), ""
          for i = 2, got.n do
            same = same and (got[i] == want[i] or not got[1])
            shown = shown .. tostring(got[i]) .. " "
          end
          return same and "FULL" or shown
        end
        """
            .formatted(script, wanted));
  }

  private record Script(String text, String result) {}

  private static List<Script> scripts(String file) throws IOException {
    List<Script> scripts =
        Resources.readLines(ReferenceScriptsTest.class.getResource(file), StandardCharsets.UTF_8)
            .stream()
            .skip(1)
            .map(line -> line.split(" -->", 2))
            .map(parts -> new Script(parts[0], parts[1].strip()))
            .toList();
    assertThat(scripts).hasSizeGreaterThanOrEqualTo(200);
    return scripts;
  }

  @Test
  void luaAgreesWithReferenceOrWarns() throws IOException {
    List<String> differences = new ArrayList<>();
    for (Script script : scripts("reference-lua.txt")) {
      String wanted =
          switch (script.result()) {
            case ERROR -> "false";
            case "" -> "true";
            default -> "true, " + script.result();
          };
      PolicySource source = luaPolicy(script.text(), wanted);
      try (Policy policy = engines.load(source)) {
        policy.decide(REQUEST, SampleHealth.HEALTHY.health());
      } catch (PolicyFaultException e) {
        if (!warnsOfDifference(source)) {
          differences.add(script + ": " + e.fault().message());
        }
      }
    }
    assertThat(differences).isEmpty();
  }

  @Test
  @NeedsPython
  void pythonAgreesWithReferenceOrWarns() throws IOException, PolicyFaultException {
    List<String> differences = new ArrayList<>();
    for (Script script : scripts("reference-python.txt")) {
      String text = script.text().replace("\\n", "\n");
      String wanted = script.result().replace("'", "");
      if (!text.contains("def decide")) {
        boolean fails = script.result().equals(ERROR);
        String verdict = fails ? "'FULL'" : "'FULL' if x == " + script.result() + " else 'SHED'";
        text = "def decide(r, h):\n" + (text + "\nreturn " + verdict).indent(1);
        wanted = fails ? ERROR : "FULL";
      }
      String got = pythonResult(Sources.python(text));
      if (!got.equals(wanted) && !warnsOfDifference(Sources.python(text))) {
        differences.add(script + ": " + got);
      }
    }
    assertThat(differences).isEmpty();
  }

  private boolean warnsOfDifference(PolicySource source) {
    return engines.review(source).warnings().stream()
        .anyMatch(warning -> DIFFERENCES.contains(warning.kind()));
  }

  /** LuaJ's parser for trees is not its compiler, and a script that it refuses has no warnings. */
  @Test
  void everyLuaScriptHasSyntaxTree() throws IOException {
    for (Script script : scripts("reference-lua.txt")) {
      PolicySource source = Sources.lua("local x = misspelt " + script.text());
      assertThat(LuaUsages.find(source))
          .as(script.text())
          .anyMatch(usage -> usage.subject().equals("misspelt"));
    }
  }

  /** Uses the shared host, because a host for each script would take minutes. */
  private static String pythonResult(PolicySource source) throws PolicyFaultException {
    PythonHost host = PythonRuntime.shared().checkerHost(source);
    PythonHost.OpenResult opened = host.open(source);
    Value decide = opened.decide();
    if (decide == null) {
      return opened.faults().toString();
    }
    try {
      return host.evaluatePolicy(
          source, decide, REQUEST, SampleHealth.HEALTHY.health(), Budget.LOADING);
    } catch (PolicyFaultException e) {
      return e.fault().kind() == PolicyFault.Kind.RUNTIME ? ERROR : e.fault().message();
    }
  }
}
