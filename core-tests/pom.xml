<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lifeboat</groupId>
    <artifactId>lifeboat</artifactId>
    <version>${revision}${changelist}</version>
  </parent>

  <artifactId>core-tests</artifactId>
  <packaging>pom</packaging>
  <name>Lifeboat: tests of the cluster core</name>
  <description>Runs the tests of cluster-core in the profile "overlap", so that app is compiled meanwhile. It has no sources.</description>

  <properties>
    <core>${project.basedir}/../cluster-core</core>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.lifeboat</groupId>
      <artifactId>cluster-core</artifactId>
    </dependency>

    <!-- The test dependencies of cluster-core. -->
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
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>cluster-core</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <failIfNoTests>true</failIfNoTests>
              <!-- The other core compiles. -->
              <forkCount>1</forkCount>
              <basedir>${core}</basedir>
              <workingDirectory>${core}</workingDirectory>
              <classesDirectory>${core}/target/classes</classesDirectory>
              <testClassesDirectory>${core}/target/test-classes</testClassesDirectory>
              <reportsDirectory>${core}/target/surefire-reports</reportsDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
