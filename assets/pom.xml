<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.lifeboat</groupId>
    <artifactId>lifeboat</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>assets</artifactId>
  <name>Lifeboat: assets</name>
  <description>Resources only: fonts, icons, themes, messages, scenarios, policies, licences. No code.</description>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The window's help shows this page of the manual. -->
      <resource>
        <directory>../docs/teaching</directory>
        <targetPath>io/lifeboat/assets/primer</targetPath>
        <includes>
          <include>raft-primer*.md</include>
          <include>*.svg</include>
        </includes>
      </resource>
      <!-- "lifeboat help runbook" prints this one. -->
      <resource>
        <directory>../docs/operating</directory>
        <targetPath>io/lifeboat/assets/runbook</targetPath>
        <includes>
          <include>etcd-runbook*.md</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
