package io.lifeboat.console.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Code that runs in simulated time must leave time, threads and chance to its environment. */
final class EnvironmentRules {
  /** Each pattern is matched against "owner.method(parameters)", with simple names. */
  private static final Pattern FORBIDDEN =
      Pattern.compile(
          String.join(
              "|",
              // Clocks
              "System\\.(nanoTime|currentTimeMillis)\\(.*",
              "(Instant|\\w+Time|LocalDate)\\.now\\(.*",
              "(InstantSource|Clock)\\.system.*",
              // Threads and the common pool
              "Thread\\.(<init>|ofPlatform|ofVirtual|startVirtualThread).*",
              "(Executors|ForkJoinPool|\\w*ThreadPoolExecutor)\\..*",
              "(CompletableFuture|CompletionStage)\\.\\w+Async\\((?!.*Executor).*",
              "Timer\\.\\w+\\(TimerTask.*",
              "CompletableFuture\\.(orTimeout|completeOnTimeout|delayedExecutor).*",
              "\\w+\\.parallel(Stream)?\\(\\)",
              // Waiting
              "(Thread|TimeUnit|Threads)\\.(sleep|join|timedWait|timedJoin).*",
              "\\w*Future\\.(get|join)\\(.*",
              "\\w+\\.wait\\(.*",
              "(CountDownLatch|Condition|LockSupport)\\.(await|park).*",
              "Semaphore\\.acquire.*",
              "\\w*BlockingQueue\\.(take\\(|put\\(|poll\\(long|offer\\(Object,).*",
              // Chance, including the order of the JDK's immutable sets and maps
              "(Random|SplittableRandom)\\.<init>\\(\\)",
              "(ThreadLocalRandom\\.current|IntervalFunction\\.|Math\\.random|UUID\\.randomUUID).*",
              "Collections\\.shuffle\\(List\\)",
              "(Set|Map)\\.(copyOf|ofEntries).*",
              "Set\\.of\\((Object,|Object\\[).*",
              "Map\\.of\\(Object,Object,.*",
              "Collectors\\.toUnmodifiable(Set|Map).*"));

  private EnvironmentRules() {}

  static DescribedPredicate<JavaAccess<?>> bypassOfEnvironment() {
    return DescribedPredicate.describe(
        "is a clock, thread, wait or random source outside the environment",
        access ->
            access.getTarget() instanceof CodeUnitAccessTarget target
                && FORBIDDEN.matcher(signature(target)).matches());
  }

  private static String signature(CodeUnitAccessTarget target) {
    return target.getRawParameterTypes().stream()
        .map(JavaClass::getSimpleName)
        .collect(
            Collectors.joining(
                ",", target.getOwner().getSimpleName() + "." + target.getName() + "(", ")"));
  }

  static ArchRule onlyEnvironmentOwnsTime(String cluster, String application) {
    return noClasses()
        .that()
        .resideInAnyPackage(
            cluster + "..",
            application + ".state..",
            application + ".scenario",
            application + ".training.drill..",
            application + ".training.rehearsal..",
            application + ".training.demo..")
        .and()
        .resideOutsideOfPackages(
            cluster + ".environment..",
            // Other programs and machines run in real time.
            cluster + ".engine.etcd..",
            cluster + ".process..",
            // A sandbox must stop a script after real processor time.
            cluster + ".degradation.script..",
            // Recordings are written and read outside the cluster.
            cluster + ".history..")
        .and()
        // These start and close whole clusters, or measure this machine.
        .haveNameNotMatching(
            ".*\\.(Hunt|TrialPool|TrialRunner|CpuHeadroom|Closing|Threads|ChecksumLab|DrillController)(\\$.*)?")
        .should()
        .accessTargetWhere(bypassOfEnvironment())
        .because("a seed must give the same run, and a pause must stop everything");
  }
}
