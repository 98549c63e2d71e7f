package io.lifeboat.console.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import javafx.scene.input.KeyEvent;

/**
 * Who may know whom in the console, below any root, so that the canaries can live below another.
 */
final class ConsoleRules {
  private ConsoleRules() {}

  static ArchRule noJavaFxOutsideTheWindow(String root) {
    return noClasses()
        .that()
        .resideInAnyPackage(root + ".application..", root + ".cli..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("javafx..", "com.sun.javafx..", "org.controlsfx..", "atlantafx..")
        .because("what the console knows and does is tested, and run, without a window")
        .allowEmptyShould(true);
  }

  static ArchRule viewsOnlyInTheWindow(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .and()
        .resideOutsideOfPackage(root + ".ui..")
        .should()
        .haveSimpleNameEndingWith("View")
        .because("in the console, a view is a JavaFX node");
  }

  static ArchRule noAtomix(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.atomix..")
        .because("the engine is the cluster's own affair");
  }

  static ArchRule windowKnowsPortAndValuesOnly(String root, String cluster) {
    return noClasses()
        .that()
        .resideInAPackage(root + ".ui..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(cluster + "..")
                .and(
                    not(
                        resideInAnyPackage(
                            cluster,
                            cluster + ".model..",
                            cluster + ".quorum..",
                            cluster + ".command..",
                            cluster + ".fact.."))))
        .because("the window shows facts and submits commands, of any cluster or recording")
        .allowEmptyShould(true);
  }

  static ArchRule applicationKnowsNoSurface(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + ".application..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(root + ".ui..", root + ".cli..", root + ".bootstrap..")
        .because("dependencies point downwards")
        .allowEmptyShould(true);
  }

  static ArchRule stateKnowsNeitherReducerNorNarration(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + ".application.state")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            root + ".application.state.reducer..", root + ".application.state.narration..")
        .because("the views of the cluster are values; what makes and describes them is above them")
        .allowEmptyShould(true);
  }

  static ArchRule windowKnowsNoWiring(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + ".ui..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(root + ".cli..", root + ".bootstrap..")
        .because("only bootstrap sees everything, and nothing that it wires sees bootstrap")
        .allowEmptyShould(true);
  }

  /** The generated keys of etcd's messages are in another package, so names count too. */
  static ArchRule etcdOnlyThroughItsWiring(String root) {
    DescribedPredicate<JavaClass> ofEtcd =
        resideInAPackage(root + "..etcd..").or(simpleNameStartingWith("Etcd"));
    return noClasses()
        .that(not(ofEtcd))
        .and()
        .doNotHaveFullyQualifiedName(root + ".application.state.narration.Narrator")
        .and()
        .haveNameNotMatching(
            root
                + ".(application.engine.wiring.EngineAdapters|cli.Subcommands|ui.pages.hosts.HostsPage)")
        .should()
        .dependOnClassesThat(ofEtcd)
        .because("each layer connects an engine in one class");
  }

  static ArchRule shortcutKeyIsReadInOneClass(String root) {
    return noClasses()
        .that()
        .doNotHaveFullyQualifiedName(root + ".ui.kit.control.Keystrokes")
        .should()
        .callMethod(KeyEvent.class, "isShortcutDown")
        .orShould()
        .callMethod(KeyEvent.class, "isControlDown")
        .because("Windows reports AltGr as Ctrl+Alt");
  }

  /** One slice a package, not one for all of ui: a slice too high cannot fail. */
  static ArchRule noCycles(String root) {
    return slices()
        .matching(root + ".(**)")
        .should()
        .beFreeOfCycles()
        .because("a cycle of packages is one package")
        .allowEmptyShould(true);
  }
}
