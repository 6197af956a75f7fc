<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.intarsia</groupId><artifactId>intarsia</artifactId><version>0.9.0</version></parent>
  <artifactId>intarsia-interop</artifactId>
  <name>Intarsia: interop</name>
  <description>Tests against reference tools and the kernel</description>
  <properties>
    <intarsia.testDirectory>${project.basedir}</intarsia.testDirectory>
    <!-- for this source tree alone -->
    <maven.install.skip>true</maven.install.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <!-- The libraries of CycloneDX and SPDX validate our bills of materials. They bring Jackson 2 beside our Jackson 3, with which they share these annotations. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version><scope>test</scope></dependency>
    <dependency><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId><version>13.5.0</version><scope>test</scope></dependency>
    <dependency><groupId>com.github.package-url</groupId><artifactId>packageurl-java</artifactId><version>1.5.0</version><scope>test</scope></dependency>
    <dependency>
      <groupId>org.spdx</groupId><artifactId>spdx-jackson-store</artifactId><version>2.0.7</version><scope>test</scope>
      <exclusions>
        <!-- for spreadsheets, XML and documents of other versions -->
        <exclusion><groupId>com.github.java-json-tools</groupId><artifactId>json-schema-validator</artifactId></exclusion>
        <exclusion><groupId>org.json</groupId><artifactId>json</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The fixtures come from test jars, which are not built when tests are skipped. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cluster</artifactId><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-filesystems</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
