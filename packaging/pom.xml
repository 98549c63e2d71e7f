<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lifeboat</groupId>
    <artifactId>lifeboat</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>packaging</artifactId>
  <name>Lifeboat: packaging</name>
  <description>What people install, with a Java run-time of its own: ./mvnw -Ppackage -DskipTests package (docs/packaging.md)</description>

  <properties>
    <image.input>${project.build.directory}/input</image.input>
    <image.directory>${project.build.directory}/image/lifeboat</image.directory>
    <image.scratch>${project.build.directory}/scratch</image.scratch>
    <image.icon>${project.basedir}/../assets/src/main/resources/io/lifeboat/assets/icons/lifeboat-512.png</image.icon>
    <dist.directory>${project.build.directory}/dist</dist.directory>
    <!-- Of what is built here, so that the tests of the licence check run whenever a package is made. -->
    <packaging.test.skip>false</packaging.test.skip>
    <image.skip>false</image.skip>
    <image.smoke.skip>${image.skip}</image.smoke.skip>
    <image.cache.skip>${image.skip}</image.cache.skip>
    <deb.skip>true</deb.skip>
    <deb.message>No .deb: it needs fakeroot and dpkg-deb (apt-get install fakeroot dpkg). The image is in ${image.directory}.</deb.message>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.lifeboat</groupId>
      <artifactId>app</artifactId>
    </dependency>
    <!-- For the bill of materials: their classes are in cluster-core. -->
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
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
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <!-- A phase a step: within one the order of plugins also depends on the parent's. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skipTests>${packaging.test.skip}</skipTests>
        </configuration>
      </plugin>

      <!-- 1. What goes into the image: the jars and the manual, and nothing left of an earlier build. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>clean-input</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target combine.self="override">
                <delete dir="${image.input}"/>
                <delete dir="${image.scratch}"/>
                <delete dir="${dist.directory}"/>
                <copy todir="${image.input}/manual">
                  <fileset dir="${project.basedir}/.." includes="README*.md,CHANGELOG.md,CONTRIBUTING.md,LICENSE,NOTICE,docs/**"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <outputDirectory>${image.input}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- 2. The bill of materials, beside the packages. -->
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>bill-of-materials</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputDirectory>${dist.directory}</outputDirectory>
              <outputName>lifeboat-${project.version}.cdx</outputName>
              <projectType>application</projectType>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- jpackage takes the JVM flags one by one. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>jvm-flags</id>
            <phase>process-classes</phase>
            <goals>
              <goal>regex-property</goal>
            </goals>
            <configuration>
              <name>jvm.flags.list</name>
              <value>${jvm.flags} ${jvm.flags.console} ${jvm.flags.image}</value>
              <regex>\s+</regex>
              <replacement>,</replacement>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- 4. The image. -->
      <plugin>
        <groupId>org.panteleyev</groupId>
        <artifactId>jpackage-maven-plugin</artifactId>
        <configuration>
          <name>lifeboat</name>
          <skip>${image.skip}</skip>
          <appVersion>${revision}</appVersion>
          <vendor>The Lifeboat authors</vendor>
          <description>Console on a real Raft cluster, to break it and see it recover</description>
          <copyright>Copyright 2026 The Lifeboat authors</copyright>
        </configuration>
        <executions>
          <execution>
            <id>image</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>jpackage</goal>
            </goals>
            <configuration>
              <type>APP_IMAGE</type>
              <destination>${project.build.directory}/image</destination>
              <removeDestination>true</removeDestination>
              <input>${image.input}</input>
              <icon>${image.icon}</icon>
              <mainJar>app-${project.version}.jar</mainJar>
              <mainClass>${app.main}</mainClass>
              <javaOptions>${jvm.flags.list}</javaOptions>
              <addModules>
                <addModule>java.desktop</addModule>
                <addModule>java.logging</addModule>
                <addModule>java.management</addModule>
                <addModule>java.naming</addModule>
                <addModule>java.scripting</addModule>
                <addModule>java.sql</addModule>
                <addModule>jdk.charsets</addModule>
                <addModule>jdk.httpserver</addModule>
                <addModule>jdk.jfr</addModule>
                <addModule>jdk.localedata</addModule>
                <addModule>jdk.management</addModule>
                <addModule>jdk.unsupported</addModule>
                <addModule>jdk.zipfs</addModule>
              </addModules>
              <!-- bin/java stays in the image: the start cache is made with it. -->
              <jLinkOptions>
                <jLinkOption>--strip-debug</jLinkOption>
                <jLinkOption>--no-man-pages</jLinkOption>
                <jLinkOption>--no-header-files</jLinkOption>
                <jLinkOption>--compress=zip-6</jLinkOption>
              </jLinkOptions>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <skip>false</skip>
        </configuration>
        <executions>
          <!-- 3. No licence that is not allowed; the texts of those that are. -->
          <execution>
            <id>licences</id>
            <phase>process-classes</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.lifeboat.packaging.Licences</argument>
                <argument>${dist.directory}/lifeboat-${project.version}.cdx.json</argument>
                <argument>${project.basedir}/licences</argument>
                <argument>${image.input}</argument>
                <argument>${image.input}/legal</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- 5. The start cache, made by the image itself; no jar may change after this. -->
          <execution>
            <id>finish</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${image.cache.skip}</skip>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.lifeboat.packaging.FinishImage</argument>
                <argument>${image.directory}</argument>
                <argument>${project.build.outputTimestamp}</argument>
                <argument>${image.scratch}/training</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- 6. Does it work without Java on the machine? -->
          <execution>
            <id>smoke</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${image.smoke.skip}</skip>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>io.lifeboat.packaging.SmokeImage</argument>
                <argument>${image.directory}</argument>
                <argument>${image.scratch}/smoke</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- -Dstart.bench=20 [-Dstart.seed=1] [-Dstart.evict=evict]: so many rounds of starting the image, after it is built. -->
    <profile>
      <id>start-bench</id>
      <activation>
        <property>
          <name>start.bench</name>
        </property>
      </activation>
      <properties>
        <start.seed>20261123</start.seed>
        <start.evict>warm</start.evict>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>start-bench</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <arguments>
                    <argument>-Dbench.classes=${project.build.outputDirectory}</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>io.lifeboat.packaging.StartBench</argument>
                    <argument>${image.directory}</argument>
                    <argument>${image.scratch}/start</argument>
                    <argument>${start.bench}</argument>
                    <argument>${start.seed}</argument>
                    <argument>${start.evict}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Built and tried here: Debian and what descends from it. -->
    <profile>
      <id>linux-package</id>
      <activation>
        <os>
          <name>linux</name>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>linux-files</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${image.skip}</skip>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>io.lifeboat.packaging.LinuxFiles</argument>
                    <argument>${image.directory}</argument>
                    <argument>${project.basedir}</argument>
                    <argument>${project.basedir}/../assets/src/main/resources/io/lifeboat/assets/icons</argument>
                    <argument>${project.build.directory}/linux</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <!-- Before the start cache and the smoke test, so that both go through the script. -->
              <execution>
                <id>image-script</id>
                <phase>test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${image.skip}</skip>
                  <target combine.self="override">
                    <move file="${image.directory}/bin/lifeboat" tofile="${image.directory}/bin/lifeboat-console"/>
                    <move file="${image.directory}/lib/app/lifeboat.cfg" tofile="${image.directory}/lib/app/lifeboat-console.cfg"/>
                    <copy file="${project.basedir}/linux/lifeboat" todir="${image.directory}/bin"/>
                    <chmod dir="${image.directory}/bin" includes="*" perm="755"/>
                    <copy todir="${image.directory}/lib">
                      <fileset dir="${project.basedir}/../launcher" includes="client.sh,java.sh"/>
                    </copy>
                  </target>
                </configuration>
              </execution>
              <execution>
                <id>deb-files</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target combine.self="override">
                    <!-- jpackage runs the script with no environment of ours: paths are written into it. -->
                    <copy file="${project.basedir}/linux/deb/lifeboat-post-image.sh" todir="${project.build.directory}/deb" overwrite="true">
                      <filterset>
                        <filter token="FILES" value="${project.build.directory}/linux"/>
                        <filter token="TIME" value="${project.build.outputTimestamp}"/>
                      </filterset>
                    </copy>
                    <copy file="${project.basedir}/linux/copyright" todir="${project.build.directory}/deb" overwrite="true"/>
                    <echo level="info" message="${deb.message}"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.panteleyev</groupId>
            <artifactId>jpackage-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>deb</id>
                <phase>package</phase>
                <goals>
                  <goal>jpackage</goal>
                </goals>
                <configuration>
                  <skip>${deb.skip}</skip>
                  <type>DEB</type>
                  <appImage>${image.directory}</appImage>
                  <destination>${dist.directory}</destination>
                  <resourceDir>${project.build.directory}/deb</resourceDir>
                  <installDir>/opt</installDir>
                  <linuxPackageName>lifeboat</linuxPackageName>
                  <linuxDebMaintainer>lifeboat@localhost</linuxDebMaintainer>
                  <linuxAppCategory>devel</linuxAppCategory>
                  <linuxPackageDeps>libgtk-3-0, libxtst6, libpangoft2-1.0-0</linuxPackageDeps>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>deb-tools</id>
      <activation>
        <file>
          <exists>/usr/bin/fakeroot</exists>
        </file>
      </activation>
      <properties>
        <deb.skip>false</deb.skip>
        <deb.message>The image is in ${image.directory}, the package in ${dist.directory}.</deb.message>
      </properties>
    </profile>

    <!-- For a build on Windows (needs WiX). Written from the documentation and never run: there was no such machine. -->
    <profile>
      <id>windows-package</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <image.icon>${project.basedir}/icons/lifeboat.ico</image.icon>
        <!-- The installer would change the times of the jars, and Java would refuse the start cache. -->
        <image.cache.skip>true</image.cache.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.panteleyev</groupId>
            <artifactId>jpackage-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>image</id>
                <configuration>
                  <!-- A second launcher with a terminal, for the command line. -->
                  <launchers>
                    <launcher>
                      <name>lifeboat-cli</name>
                      <file>${project.basedir}/windows/lifeboat-cli.properties</file>
                    </launcher>
                  </launchers>
                </configuration>
              </execution>
              <execution>
                <id>msi</id>
                <phase>package</phase>
                <goals>
                  <goal>jpackage</goal>
                </goals>
                <configuration>
                  <type>MSI</type>
                  <appImage>${image.directory}</appImage>
                  <destination>${dist.directory}</destination>
                  <!-- Not the default, which is the folder of the user's data: removing or upgrading deletes this folder.
                    One level only, because jpackage does not remove a parent, which WiX's check ICE64 rejects. -->
                  <installDir>Lifeboat-Console</installDir>
                  <winMenu>true</winMenu>
                  <winMenuGroup>Lifeboat</winMenuGroup>
                  <winPerUserInstall>true</winPerUserInstall>
                  <winUpgradeUuid>7d0a5d5c-52c9-4a43-8f0b-5f1d3a0e6b11</winUpgradeUuid>
                  <fileAssociations>
                    <fileAssociation>${project.basedir}/windows/recording.properties</fileAssociation>
                    <fileAssociation>${project.basedir}/windows/drill.properties</fileAssociation>
                  </fileAssociations>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- For a build on macOS. Written from the documentation and never run: there was no such machine. Not signed. -->
    <profile>
      <id>mac-package</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <image.directory>${project.build.directory}/image/lifeboat.app</image.directory>
        <image.icon>${project.basedir}/icons/lifeboat.icns</image.icon>
        <!-- The installer would change the times of the jars, and Java would refuse the start cache. -->
        <image.cache.skip>true</image.cache.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.panteleyev</groupId>
            <artifactId>jpackage-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>dmg</id>
                <phase>package</phase>
                <goals>
                  <goal>jpackage</goal>
                </goals>
                <configuration>
                  <type>DMG</type>
                  <appImage>${image.directory}</appImage>
                  <destination>${dist.directory}</destination>
                  <macPackageIdentifier>io.lifeboat.console</macPackageIdentifier>
                  <macAppCategory>public.app-category.developer-tools</macAppCategory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Instead of the image: one archive for all systems, without a Java run-time. Last, because it overrides the others. -->
    <profile>
      <id>portable</id>
      <properties>
        <image.skip>true</image.skip>
        <deb.skip>true</deb.skip>
        <deb.message>The archive goes to ${dist.directory}.</deb.message>
      </properties>
      <!-- As dependencies, so that the bill of materials and the check of the licences cover them. -->
      <dependencies>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${openjfx.version}</version><classifier>win</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${openjfx.version}</version><classifier>win</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${openjfx.version}</version><classifier>win</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${openjfx.version}</version><classifier>mac</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${openjfx.version}</version><classifier>mac</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${openjfx.version}</version><classifier>mac</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${openjfx.version}</version><classifier>mac-aarch64</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${openjfx.version}</version><classifier>mac-aarch64</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${openjfx.version}</version><classifier>mac-aarch64</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${openjfx.version}</version><classifier>linux</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${openjfx.version}</version><classifier>linux</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${openjfx.version}</version><classifier>linux</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${openjfx.version}</version><classifier>linux-aarch64</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${openjfx.version}</version><classifier>linux-aarch64</classifier></dependency>
        <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${openjfx.version}</version><classifier>linux-aarch64</classifier></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>portable</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target combine.self="override">
                    <property name="top" value="lifeboat-${project.version}"/>
                    <property name="python" value="python-*.jar,truffle-*.jar,polyglot-*.jar,regex-*.jar,icu4j-*.jar"/>
                    <echo file="${image.scratch}/lifeboat.args">${jvm.flags} ${jvm.flags.console} ${jvm.flags.portable}
</echo>
                    <zip destfile="${dist.directory}/${top}-portable.zip" encoding="UTF-8" level="1" duplicate="fail">
                      <zipfileset dir="${project.basedir}/portable" prefix="${top}" includes="lifeboat,lifeboat.command" filemode="755"/>
                      <zipfileset dir="${project.basedir}/portable" prefix="${top}" includes="lifeboat.cmd,README.txt"/>
                      <zipfileset dir="${project.basedir}/.." prefix="${top}" includes="LICENSE,NOTICE"/>
                      <zipfileset dir="${image.input}/manual" prefix="${top}/manual"/>
                      <zipfileset dir="${image.input}/legal" prefix="${top}/legal"/>
                      <zipfileset dir="${dist.directory}" prefix="${top}/legal" includes="*.cdx.json"/>
                      <zipfileset dir="${project.basedir}/../launcher" prefix="${top}/lib"/>
                      <zipfileset dir="${image.scratch}" prefix="${top}/lib" includes="lifeboat.args"/>
                      <zipfileset dir="${image.input}" prefix="${top}/lib" includes="*.jar" excludes="javafx-*.jar,${python}"/>
                      <!-- Last on the class path: who looks for a class opens all jars before it. -->
                      <zipfileset dir="${image.input}" prefix="${top}/lib/python" includes="${python}"/>
                      <zipfileset dir="${image.input}" prefix="${top}/lib/win" includes="javafx-*-win.jar"/>
                      <zipfileset dir="${image.input}" prefix="${top}/lib/mac" includes="javafx-*-mac.jar"/>
                      <zipfileset dir="${image.input}" prefix="${top}/lib/mac-aarch64" includes="javafx-*-mac-aarch64.jar"/>
                      <zipfileset dir="${image.input}" prefix="${top}/lib/linux" includes="javafx-*-linux.jar"/>
                      <zipfileset dir="${image.input}" prefix="${top}/lib/linux-aarch64" includes="javafx-*-linux-aarch64.jar"/>
                    </zip>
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
