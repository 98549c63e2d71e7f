<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lifeboat</groupId>
    <artifactId>lifeboat</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>app</artifactId>
  <name>Lifeboat: console</name>
  <description>The console: command line, application logic without JavaFX, JavaFX views.</description>

  <properties>
    <run.arguments></run.arguments>
    <!-- Wide: the headless screen of the tests, larger than JavaFX's own (com.sun.glass in the test sources). -->
    <jvm.flags.headless>-Dglass.platform=Wide -Dheadless.geometry=1920x1200 -Dheadless.paints=${tests.paint} -Dprism.order=sw -Djava.awt.headless=true -Djava.util.logging.config.file=src/test/resources/logging.properties</jvm.flags.headless>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.lifeboat</groupId>
      <artifactId>cluster-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.lifeboat</groupId>
      <artifactId>assets</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-base</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-graphics</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-controls</artifactId>
    </dependency>
    <dependency>
      <groupId>org.controlsfx</groupId>
      <artifactId>controlsfx</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.mkpaz</groupId>
      <artifactId>atlantafx-base</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kordamp.ikonli</groupId>
      <artifactId>ikonli-javafx</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kordamp.ikonli</groupId>
      <artifactId>ikonli-materialdesign2-pack</artifactId>
    </dependency>
    <dependency>
      <groupId>org.fxmisc.richtext</groupId>
      <artifactId>richtextfx</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.prometheus</groupId>
      <artifactId>prometheus-metrics-exposition-textformats</artifactId>
    </dependency>
    <dependency>
      <groupId>com.samskivert</groupId>
      <artifactId>jmustache</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testfx</groupId>
      <artifactId>testfx-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testfx</groupId>
      <artifactId>testfx-junit5</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <skip>false</skip>
          <commandlineArgs>${jvm.flags} ${jvm.flags.console} -classpath %classpath ${app.main} ${run.arguments}</commandlineArgs>
        </configuration>
        <executions>
          <execution>
            <id>message-keys</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <!-- Relative, because Java reads its arguments in the code page of Windows. -->
              <commandlineArgs>-XX:TieredStopAtLevel=1 src/build/java/MessageKeys.java ../assets/src/main/resources/io/lifeboat/assets/messages ${message.keys}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>message-keys</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${message.keys}</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- What the command line answers to the question for its version. -->
          <execution>
            <id>version</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target combine.self="override">
                <!-- The commit, where there is git and this is a checkout: not that of a repository around it. -->
                <exec executable="git" outputproperty="git.commit" errorproperty="git.error" failifexecutionfails="false" resultproperty="git.result">
                  <arg value="--git-dir=${maven.multiModuleProjectDirectory}/.git"/>
                  <arg value="--work-tree=${maven.multiModuleProjectDirectory}"/>
                  <arg line="describe --always --dirty --abbrev=12 --exclude=*"/>
                </exec>
                <condition property="commit" value="${git.commit}" else="">
                  <equals arg1="${git.result}" arg2="0"/>
                </condition>
                <echo file="${project.build.outputDirectory}/io/lifeboat/console/version.properties" encoding="ISO-8859-1">version=${project.version}
commit=${commit}
</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${tests.window.forks}</forkCount>
          <excludedGroups>exclusive,${tests.exclude}</excludedGroups>
        </configuration>
        <executions>
          <!-- Tests that need the whole processor run last, and alone. -->
          <execution>
            <id>exclusive</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <groups>exclusive</groups>
              <!-- An empty value would otherwise inherit the exclusion above. -->
              <excludedGroups combine.self="override">${tests.exclude}</excludedGroups>
              <forkCount>1</forkCount>
              <reportNameSuffix>exclusive</reportNameSuffix>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>run</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>run</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!--
      For the script "lifeboat", which names a new folder for each build: what it starts the console from. Jars, because a
      start cache takes no folders of classes; a folder for each build, because a console that runs has them open.
    -->
    <profile>
      <id>launcher</id>
      <activation>
        <property>
          <name>launcher</name>
        </property>
      </activation>
      <properties>
        <launcher.python>org.graalvm.polyglot,org.graalvm.python,org.graalvm.regex,org.graalvm.sdk,org.graalvm.shadowed,org.graalvm.truffle</launcher.python>
        <launcher.directory>${maven.multiModuleProjectDirectory}/target/launcher/${launcher}</launcher.directory>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>launcher-class-path</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>${project.groupId},${launcher.python}</excludeGroupIds>
                  <excludeTypes>pom</excludeTypes>
                  <!-- Also on Windows: in a file of arguments a backslash is an escape. -->
                  <fileSeparator>/</fileSeparator>
                  <outputFile>${launcher.directory}/libraries</outputFile>
                </configuration>
              </execution>
              <!-- Last on the class path: who looks for a class opens all jars before it, and Python's are more than half of all. -->
              <execution>
                <id>launcher-class-path-of-python</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <includeGroupIds>${launcher.python}</includeGroupIds>
                  <excludeTypes>pom</excludeTypes>
                  <fileSeparator>/</fileSeparator>
                  <outputFile>${launcher.directory}/python</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>launcher-arguments</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target combine.self="override">
                    <jar destfile="${launcher.directory}/app.jar" basedir="${project.build.outputDirectory}" compress="false"/>
                    <jar destfile="${launcher.directory}/cluster-core.jar" basedir="${project.basedir}/../cluster-core/target/quick/classes" compress="false"/>
                    <jar destfile="${launcher.directory}/assets.jar" basedir="${project.basedir}/../assets/target/quick/classes" compress="false"/>
                    <loadfile property="launcher.libraries" srcFile="${launcher.directory}/libraries"/>
                    <loadfile property="launcher.python.libraries" srcFile="${launcher.directory}/python"/>
                    <pathconvert property="launcher.jars" dirsep="/">
                      <path>
                        <pathelement location="${launcher.directory}/app.jar"/>
                        <pathelement location="${launcher.directory}/cluster-core.jar"/>
                        <pathelement location="${launcher.directory}/assets.jar"/>
                      </path>
                    </pathconvert>
                    <!-- Java reads these in the encoding in which the system names files: in Windows its code page. -->
                    <echo file="${launcher.directory}/lifeboat.args" encoding="${sun.jnu.encoding}">${jvm.flags} ${jvm.flags.console}
-classpath "${launcher.jars}${path.separator}${launcher.libraries}${path.separator}${launcher.python.libraries}"
</echo>
                    <echo file="${launcher.directory}/window.args" encoding="${sun.jnu.encoding}">${jvm.flags.window}
</echo>
                    <echo file="${launcher.directory}/replay.args" encoding="${sun.jnu.encoding}">${jvm.flags.replay}
</echo>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
