<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.lifeboat</groupId>
  <artifactId>lifeboat</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>

  <name>Lifeboat</name>
  <description>A desktop console that hosts a real Raft cluster, breaks it and shows it recover.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>assets</module>
    <module>cluster-core</module>
    <module>app</module>
  </modules>

  <properties>
    <!-- The one place of the version. -->
    <revision>1.3.0</revision>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>

    <!--
      The one place of the JVM flags: tests, exec:exec, the launcher script (through files that app/pom.xml writes for it)
      and jpackage take them from here. Common pool: the engine blocks in it. Native access: JavaFX. Unsafe: Kryo. Opened packages: Kryo inside Atomix.
    -->
    <jvm.flags>-Djava.util.concurrent.ForkJoinPool.common.parallelism=8 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-opens=java.base/java.util=ALL-UNNAMED --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED</jvm.flags>
    <!-- What only tests need on top; app adds the headless window system. -->
    <jvm.flags.test>-Xmx1536m -XX:+EnableDynamicAgentLoading -Djdk.attach.allowAttachSelf=true</jvm.flags.test>
    <!-- What makes a run of tests shorter, and is not how the console runs: short-lived JVMs gain nothing from a second compiler tier, and
      most windows are closed before a large young generation is collected. -->
    <jvm.flags.compiler>-XX:TieredStopAtLevel=1</jvm.flags.compiler>
    <jvm.flags.quick>-XX:+UseSerialGC ${jvm.flags.compiler} -Xms1g -Xmn512m -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m ${jvm.flags.pages}</jvm.flags.quick>
    <jvm.flags.pages></jvm.flags.pages>
    <jvm.flags.headless></jvm.flags.headless>
    <!--
      What the console needs on top when it is started: a heap of at most 4 GiB, from which the store's quota follows, smaller objects, and less inlining. With the default
      limits, the second compiler tier takes one of two cores for the first seconds of a command. G1 grows a heap the sooner the larger it may become,
      which would cost an idle console 100 MB; the time ratio makes up for that.
    -->
    <jvm.flags.console>-XX:MaxRAMPercentage=60 -XX:ErgoHeapSizeLimit=4g -XX:GCTimeRatio=2 -XX:+UseCompactObjectHeaders -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=5</jvm.flags.console>
    <!--
      What a window needs on top of that: one compiler tier. The second one would take a core from the cluster for the first
      minute, and what it makes faster is not what the console waits for. And little room for new objects: the collector would
      take 100 MB more for the garbage of ten seconds. Room for code and classes, whose growth would otherwise start full markings of the heap.
    -->
    <jvm.flags.window>-XX:TieredStopAtLevel=1 -XX:MaxNewSize=32m -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=128m</jvm.flags.window>
    <!--
      Instead of those, for a program that only reads a recording: a longer pause disturbs no cluster there. It uses both
      compiler tiers, because a long recording takes many seconds to fold. Most of what
      survives a collection belongs to a checkpoint, so it is not copied again.
    -->
    <jvm.flags.replay>-XX:+UseParallelGC -XX:GCTimeRatio=99 -Xmn128m -XX:MaxTenuringThreshold=0 -XX:SurvivorRatio=100 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=128m</jvm.flags.replay>
    <!--
      The packaged program has one set of flags for all commands. One compiler tier is faster for windows, and
      slower for long recordings and histories.
    -->
    <jvm.flags.portable>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=128m</jvm.flags.portable>
    <jvm.flags.image>${jvm.flags.portable} ${jvm.flags.pages}</jvm.flags.image>
    <!-- What starts programs of the build. The java on the path may be another one than Maven's. -->
    <java.executable>${java.home}/bin/java</java.executable>
    <!-- Where a module is built, relative to it. -->
    <build.folder>target</build.folder>
    <!-- Where the constants for the messages are generated, relative to app. -->
    <message.keys>${build.folder}/generated-sources/messages</message.keys>
    <app.main>io.lifeboat.console.Launcher</app.main>

    <!--
      The tiers, as tag expressions. Surefire runs the first in the phase "test": the unit tests, which have no tag, and the few
      integration tests that are also tagged "smoke". Failsafe runs all others in "verify". Both leave out tests.exclude.
    -->
    <tests.first>none() | smoke</tests.first>
    <tests.first.skip>${skipTests}</tests.first.skip>
    <tests.exclude>slow,bench</tests.exclude>
    <skipTests>false</skipTests>
    <!-- Failsafe does not read skipTests by itself. -->
    <skipITs>${skipTests}</skipITs>
    <!-- JaCoCo puts its agent here. -->
    <argLine></argLine>
    <!-- How many JVMs share the test classes of a module. Integration tests mostly wait, for elections and for windows. -->
    <tests.forks>2</tests.forks>
    <tests.integration.forks>3</tests.integration.forks>
    <tests.window.forks>4</tests.window.forks>
    <!-- The longest classes come early, so that no JVM works alone at the end. -->
    <tests.order>reversealphabetical</tests.order>
    <!-- Whether windows paint their frames, which no test looks at. -->
    <tests.paint>false</tests.paint>

    <!-- Not named javafx.version: surefire hands user properties to the test JVM, and JavaFX reads that one. -->
    <openjfx.version>26.0.2</openjfx.version>
    <atomix.version>3.1.12</atomix.version>
    <guava.version>33.8.0-jre</guava.version>
    <commons-lang.version>3.22.0</commons-lang.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <jackson.version>3.3.1</jackson.version>
    <hash4j.version>0.32.0</hash4j.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <luaj.version>3.0.1</luaj.version>
    <!-- polyglot and python must be of one version: Central's newest polyglot has no python. -->
    <graalpy.version>25.5.5.0.3</graalpy.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <jspecify.version>1.0.1</jspecify.version>
    <picocli.version>4.7.7</picocli.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jmustache.version>1.17</jmustache.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <controlsfx.version>11.2.7</controlsfx.version>
    <atlantafx.version>2.1.0</atlantafx.version>
    <ikonli.version>12.4.0</ikonli.version>
    <richtextfx.version>0.11.7</richtextfx.version>
    <surefire.version>3.7.0</surefire.version>
    <junit.version>6.1.3</junit.version>
    <testfx.version>4.0.18</testfx.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <archunit.version>1.5.1</archunit.version>
    <jqwik.version>1.9.3</jqwik.version>

    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <formatter.phase>verify</formatter.phase>
    <formatter.action>--dry-run</formatter.action>
    <formatter.result>--set-exit-if-changed</formatter.result>
    <formatter.jar>${project.build.directory}/google-java-format.jar</formatter.jar>
    <formatter.sources>${project.build.directory}/sources-to-format.txt</formatter.sources>
    <!--
      Error Prone's options in every module. Its warnings fail the build, as all warnings do. These checks are off:
      FutureReturnValueIgnored: outcomes travel as facts, so the last stage of a chain or a scheduled task has no reader.
      EnumOrdinal: ordinals index arrays of counters and rows of grids, and order levels and priorities.
      AddressSelection: a node binds to one address of its host, and its peers must connect to that one.
    -->
    <errorprone.options>-Xep:FutureReturnValueIgnored:OFF -Xep:EnumOrdinal:OFF -Xep:AddressSelection:OFF -XepDisableWarningsInGeneratedCode -XepOpt:NullAway:AnnotatedPackages=io.lifeboat</errorprone.options>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.lifeboat</groupId>
        <artifactId>assets</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.lifeboat</groupId>
        <artifactId>cluster-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.lifeboat</groupId>
        <artifactId>app</artifactId>
        <version>${project.version}</version>
      </dependency>

      <!--
        The engine. Its own Guava, Commons Lang and SLF4J are old: newer ones are pinned.
        Only its builders, which we do not use, scan the class path with ClassGraph. Only its transport, which we replace, uses Netty.
      -->
      <dependency>
        <groupId>io.atomix</groupId>
        <artifactId>atomix-primitive</artifactId>
        <version>${atomix.version}</version>
        <exclusions>
          <exclusion>
            <groupId>io.atomix</groupId>
            <artifactId>atomix-storage</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.github.classgraph</groupId>
            <artifactId>classgraph</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- cluster-core contains the classes of these two, with some calls redirected (decision 40). -->
      <dependency>
        <groupId>io.atomix</groupId>
        <artifactId>atomix-raft</artifactId>
        <version>${atomix.version}</version>
        <scope>provided</scope>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.atomix</groupId>
        <artifactId>atomix-storage</artifactId>
        <version>${atomix.version}</version>
        <scope>provided</scope>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>${commons-lang.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
        <exclusions>
          <!-- Its gzip does not need it. -->
          <exclusion>
            <groupId>commons-codec</groupId>
            <artifactId>commons-codec</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>tools.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.dynatrace.hash4j</groupId>
        <artifactId>hash4j</artifactId>
        <version>${hash4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.resilience4j</groupId>
        <artifactId>resilience4j-circuitbreaker</artifactId>
        <version>${resilience4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.resilience4j</groupId>
        <artifactId>resilience4j-bulkhead</artifactId>
        <version>${resilience4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.luaj</groupId>
        <artifactId>luaj-jse</artifactId>
        <version>${luaj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.graalvm.polyglot</groupId>
        <artifactId>polyglot</artifactId>
        <version>${graalpy.version}</version>
      </dependency>
      <dependency>
        <groupId>org.graalvm.polyglot</groupId>
        <artifactId>python</artifactId>
        <version>${graalpy.version}</version>
        <type>pom</type>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-model</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>prometheus-metrics-exposition-textformats</artifactId>
        <version>${prometheus.version}</version>
      </dependency>
      <dependency>
        <groupId>com.samskivert</groupId>
        <artifactId>jmustache</artifactId>
        <version>${jmustache.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.java-diff-utils</groupId>
        <artifactId>java-diff-utils</artifactId>
        <version>${java-diff-utils.version}</version>
      </dependency>

      <!-- Every JavaFX module is pinned: libraries drag in older ones, and nearest-wins would mix versions. -->
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-base</artifactId>
        <version>${openjfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-graphics</artifactId>
        <version>${openjfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-controls</artifactId>
        <version>${openjfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-fxml</artifactId>
        <version>${openjfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-swing</artifactId>
        <version>${openjfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-media</artifactId>
        <version>${openjfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.controlsfx</groupId>
        <artifactId>controlsfx</artifactId>
        <version>${controlsfx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.mkpaz</groupId>
        <artifactId>atlantafx-base</artifactId>
        <version>${atlantafx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.kordamp.ikonli</groupId>
        <artifactId>ikonli-javafx</artifactId>
        <version>${ikonli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.kordamp.ikonli</groupId>
        <artifactId>ikonli-materialdesign2-pack</artifactId>
        <version>${ikonli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.fxmisc.richtext</groupId>
        <artifactId>richtextfx</artifactId>
        <version>${richtextfx.version}</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>tools.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testfx</groupId>
        <artifactId>testfx-core</artifactId>
        <version>${testfx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testfx</groupId>
        <artifactId>testfx-junit5</artifactId>
        <version>${testfx.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <directory>${project.basedir}/${build.folder}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <propertiesEncoding>UTF-8</propertiesEncoding>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <!-- Notices that a module below was compiled by an earlier build, as by "lifeboat test NAME". -->
          <version>3.16.0</version>
          <configuration>
            <fork>true</fork>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- As fast as with both tiers, and a third less processor time. -->
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-J-Xms1g</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <configuration>
            <target>
              <property name="root" location="${project.basedir}"/>
              <pathconvert property="sources" pathsep="${line.separator}">
                <fileset dir="${root}" includes="*/src/*/java/**/*.java"/>
                <map from="${root}${file.separator}" to=""/>
              </pathconvert>
              <echo file="${formatter.sources}" message="${sources}"/>
            </target>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <artifactItems>
              <artifactItem>
                <groupId>com.google.googlejavaformat</groupId>
                <artifactId>google-java-format</artifactId>
                <version>${google-java-format.version}</version>
                <classifier>all-deps</classifier>
                <destFileName>google-java-format.jar</destFileName>
              </artifactItem>
            </artifactItems>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
        </plugin>
        <!-- Here and not below, where a profile's inherited=false would keep it from the modules. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
          <configuration>
            <executable>${java.executable}</executable>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.panteleyev</groupId>
          <artifactId>jpackage-maven-plugin</artifactId>
          <version>1.8.0</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>org.jacoco</groupId>
          <artifactId>jacoco-maven-plugin</artifactId>
          <version>0.8.16</version>
          <configuration>
            <includes>
              <include>io/lifeboat/**</include>
            </includes>
            <includeCurrentProject>true</includeCurrentProject>
            <dataFileIncludes>
              <include>${build.folder}/jacoco.exec</include>
            </dataFileIncludes>
            <outputDirectory>${project.basedir}/target/coverage</outputDirectory>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <!-- Only libraries have assert statements, which make GraalPy and JavaFX slower. -->
            <enableAssertions>false</enableAssertions>
            <!-- Many tests provoke errors. What they log is in target/surefire-reports/*-output.txt. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <forkCount>${tests.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <argLine>@{argLine} ${jvm.flags} ${jvm.flags.test} ${jvm.flags.quick} ${jvm.flags.headless}</argLine>
            <groups>${tests.first}</groups>
            <excludedGroups>${tests.exclude}</excludedGroups>
            <skipTests>${tests.first.skip}</skipTests>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <includes>
              <include>**/*Test.java</include>
            </includes>
            <groups>!(${tests.first})</groups>
            <excludedGroups>${tests.exclude}</excludedGroups>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <enableAssertions>false</enableAssertions>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <forkCount>${tests.integration.forks}</forkCount>
            <runOrder>${tests.order}</runOrder>
            <argLine>@{argLine} ${jvm.flags} ${jvm.flags.test} ${jvm.flags.quick} ${jvm.flags.headless}</argLine>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Maven would install the poms with the property "revision" in place of the version. The launcher's build ends before this phase. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <phase>process-test-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.basedir}/target</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <banDuplicatePomDependencyVersions/>
                <dependencyConvergence/>
                <bannedDependencies>
                  <message>These versions have security advisories.</message>
                  <excludes>
                    <exclude>org.apache.commons:commons-lang3:(,3.18.0)</exclude>
                    <exclude>io.github.classgraph:classgraph:(,4.8.112)</exclude>
                    <exclude>io.netty:*:(,4.2)</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Where Linux gives huge pages only on request, compilers and tests take less processor time with them. Other systems refuse the flag. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <jvm.flags.pages>-XX:+UseTransparentHugePages -Xlog:pagesize=off</jvm.flags.pages>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-J-XX:+UseTransparentHugePages</arg>
                  <arg>-J-Xlog:pagesize=off</arg>
                </compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- The gates stand unless -Dgates=off says otherwise: for quick local work, the launchers, and JDKs that are newer than the gates. -->
    <profile>
      <id>gates</id>
      <activation>
        <property>
          <name>gates</name>
          <value>!off</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Only here: the launchers build without the gates, on JDKs with warnings that we do not know yet. -->
              <failOnWarning>true</failOnWarning>
              <compilerArgs combine.children="append">
                <!--
                  Off, with reasons. processing: names every annotation that no annotation processor claims.
                  path: complains about class path entries, such as a module that has no classes yet.
                -->
                <arg>-Xlint:all,-processing,-path</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${errorprone.options} -Xep:NullAway:ERROR</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${errorprone.options} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- The formatter reads Java 25, so it runs on the toolchain's JDK. The parent checks all modules. -->
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>formatter</id>
                <phase>${formatter.phase}</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>sources-to-format</id>
                <phase>${formatter.phase}</phase>
                <goals>
                  <goal>run</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>format (fix with: ./lifeboat format)</id>
                <phase>${formatter.phase}</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <arguments>
                    <argument>-XX:+UseParallelGC</argument>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-jar</argument>
                    <argument>${formatter.jar}</argument>
                    <argument>${formatter.action}</argument>
                    <argument>${formatter.result}</argument>
                    <argument>@${formatter.sources}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Classes compiled without the gates live apart, in target/quick, so that a later build with gates looks at every source. -->
    <profile>
      <id>gates-off</id>
      <activation>
        <property>
          <name>gates</name>
          <value>off</value>
        </property>
      </activation>
      <properties>
        <tests.exclude>slow,bench,architecture</tests.exclude>
        <enforcer.skip>true</enforcer.skip>
        <build.folder>target/quick</build.folder>
      </properties>
    </profile>

    <!-- ./lifeboat format, or ./mvnw -N -Pformat process-sources: rewrites what the gate would refuse. -->
    <profile>
      <id>format</id>
      <properties>
        <formatter.phase>process-sources</formatter.phase>
        <formatter.action>--replace</formatter.action>
        <formatter.result>--replace</formatter.result>
      </properties>
    </profile>

    <!-- ./mvnw -Pportable -DskipTests package: the archive for all systems, in packaging/target/dist. -->
    <profile>
      <id>portable</id>
      <modules>
        <module>packaging</module>
      </modules>
    </profile>
    <!-- ./mvnw -Ppackage -DskipTests package: image, package, bill of materials in packaging/target (docs/packaging.md). -->
    <profile>
      <id>package</id>
      <modules>
        <module>packaging</module>
      </modules>
    </profile>

    <!-- ./lifeboat test with the option "all": also the slow tests, and more seeds. -->
    <profile>
      <id>all-tests</id>
      <activation>
        <property>
          <name>tests.all</name>
        </property>
      </activation>
      <properties>
        <tests.exclude>bench</tests.exclude>
        <!-- The longest slow tests play drills and faults, which repays the optimising compiler. -->
        <tests.order>alphabetical</tests.order>
        <jvm.flags.compiler>-XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=5</jvm.flags.compiler>
        <tests.paint>true</tests.paint>
      </properties>
    </profile>

    <!-- -Dtest=NAME runs that class, whatever its tier. -->
    <profile>
      <id>picked-by-name</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tests.first></tests.first>
        <tests.exclude>bench</tests.exclude>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <skipITs>true</skipITs>
      </properties>
    </profile>

    <!-- What is picked by its tag is measured or takes long: in one JVM, as the console runs. -->
    <profile>
      <id>picked-by-tag</id>
      <activation>
        <property>
          <name>tests.only</name>
        </property>
      </activation>
      <properties>
        <tests.forks>1</tests.forks>
        <jvm.flags.quick></jvm.flags.quick>
        <tests.paint>true</tests.paint>
        <tests.first>${tests.only}</tests.first>
        <tests.exclude>slow,bench</tests.exclude>
        <skipITs>true</skipITs>
      </properties>
    </profile>

    <!-- ./mvnw -Pmutation -Dgates=off test-compile: PIT over what decides a verdict or a score, with its quick tests. -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>${mutation.classes}</targetClasses>
              <!-- With the tests that replay whole recordings, the scoring takes hours. -->
              <targetTests>io.lifeboat.cluster.quorum.*,io.lifeboat.cluster.checker.*,io.lifeboat.*.drill.score.*,io.lifeboat.*.FairScoreTest,io.lifeboat.*.oncall.OnCallTest</targetTests>
              <excludedGroups>integration,slow,bench,architecture</excludedGroups>
              <parseSurefireConfig>false</parseSurefireConfig>
              <parseSurefireArgLine>false</parseSurefireArgLine>
              <argLine>${jvm.flags} ${jvm.flags.test} -XX:+UseSerialGC -XX:TieredStopAtLevel=1</argLine>
              <threads>${tests.forks}</threads>
              <outputFormats>HTML,CSV</outputFormats>
              <failWhenNoMutations>false</failWhenNoMutations>
            </configuration>
            <executions>
              <execution>
                <phase>test-compile</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
      <properties>
        <mutation.classes>io.lifeboat.cluster.quorum.*,io.lifeboat.cluster.checker.*,io.lifeboat.console.application.training.drill.score.*</mutation.classes>
      </properties>
    </profile>

    <!-- ./mvnw -Prun [-Drun.arguments="run leader-loss"]: builds, and starts the console. -->
    <profile>
      <id>run</id>
      <build>
        <defaultGoal>process-classes</defaultGoal>
      </build>
    </profile>

    <!-- The toolchain then supplies java. To share test classes among JVMs, Maven would have to load them, so there is only one. -->
    <profile>
      <id>maven-in-an-older-jvm</id>
      <activation>
        <jdk>(,25)</jdk>
      </activation>
      <properties>
        <java.executable>java</java.executable>
        <tests.forks>1</tests.forks>
        <tests.integration.forks>1</tests.integration.forks>
        <tests.window.forks>1</tests.window.forks>
      </properties>
    </profile>
  </profiles>
</project>
