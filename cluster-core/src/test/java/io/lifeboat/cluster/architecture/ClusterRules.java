package io.lifeboat.cluster.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import io.lifeboat.cluster.history.HistoryHeader;
import io.lifeboat.cluster.history.migration.Version1;

/**
 * The rules of the cluster's rooms, below any root, so that the canaries can live below another.
 */
final class ClusterRules {
  private ClusterRules() {}

  static ArchRule noJavaFx(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("..javafx..")
        .because("the cluster runs without a window")
        .allowEmptyShould(true);
  }

  static ArchRule atomixOnlyInEngineRooms(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .and()
        .resideOutsideOfPackages(
            root + ".engine.atomix..",
            root + ".engine.session..",
            root + ".network..",
            root + ".storage.journal..",
            root + ".storage.keyvalue..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.atomix..")
        .because("an engine can only be exchanged where it is not known")
        .allowEmptyShould(true);
  }

  static ArchRule enginesAreNotImported(String root) {
    return CompositeArchRule.of(isNotImported(root, "atomix"))
        .and(isNotImported(root, "paxos"))
        .and(isNotImported(root, "etcd"));
  }

  private static ArchRule isNotImported(String root, String engine) {
    String own = root + ".engine." + engine + "..";
    return noClasses()
        .that()
        .resideOutsideOfPackage(own)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(own)
        .because("an engine is used only through the interface Engine");
  }

  static ArchRule valuesKnowNoRoom(String root) {
    return noClasses()
        .that()
        .resideInAnyPackage(portAndValues(root))
        .should()
        .dependOnClassesThat(
            resideInAPackage(root + "..").and(not(resideInAnyPackage(portAndValues(root)))))
        .because("rooms look at the port and the values, never the other way")
        .allowEmptyShould(true);
  }

  static ArchRule oldRecordingsAreUpgradedInOnePlace(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .and()
        .resideOutsideOfPackage(root + ".history..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Version1.class)
        .orShould()
        .callMethod(HistoryHeader.class, "lifeboatHistory")
        .because("no other code asks how old a recording is")
        .allowEmptyShould(true);
  }

  /** One slice a package, not one a room: a slice too high cannot fail. */
  static ArchRule noCycles(String root) {
    return slices()
        .matching(root + ".(**)")
        .should()
        .beFreeOfCycles()
        .because("a cycle of packages is one package")
        .allowEmptyShould(true);
  }

  private static String[] portAndValues(String root) {
    return new String[] {
      root,
      root + ".client",
      root + ".environment",
      root + ".model..",
      root + ".quorum..",
      root + ".command..",
      root + ".fact..",
      root + ".text.."
    };
  }
}
