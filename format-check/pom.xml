<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lifeboat</groupId>
    <artifactId>lifeboat</artifactId>
    <version>${revision}${changelist}</version>
  </parent>

  <artifactId>format-check</artifactId>
  <packaging>pom</packaging>
  <name>Lifeboat: format check</name>
  <description>Checks the format of all Java sources. No module depends on it, so it can run while cluster-core is compiled.</description>

  <properties>
    <formatter.root>${project.basedir}/..</formatter.root>
  </properties>

  <profiles>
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
          <!-- The formatter reads Java 25 and so runs on the toolchain's JDK. -->
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>formatter</id>
                <phase>verify</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>sources-to-format</id>
                <phase>verify</phase>
                <goals>
                  <goal>run</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>check-format (mend with: ./lifeboat format)</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <workingDirectory>${formatter.root}</workingDirectory>
                  <arguments>
                    <argument>-XX:+UseParallelGC</argument>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-jar</argument>
                    <argument>${formatter.jar}</argument>
                    <argument>--dry-run</argument>
                    <argument>--set-exit-if-changed</argument>
                    <argument>@${formatter.sources}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
