<?xml version="1.0" encoding="UTF-8"?>
<!-- Curator's tests and what they need; nothing is built from it: `run` has Maven copy the jars into a folder. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>tusk</groupId>
  <artifactId>curator-tests</artifactId>
  <version>1</version>
  <properties>
    <curator>5.7.1</curator>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.apache.curator</groupId><artifactId>apache-curator</artifactId><version>${curator}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator}</version><type>test-jar</type></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-framework</artifactId><version>${curator}</version><type>test-jar</type></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-test</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-console-standalone</artifactId><version>1.6.2</version></dependency>
  </dependencies>
</project>
