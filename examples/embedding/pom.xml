<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.intarsia</groupId><artifactId>intarsia</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>intarsia-example-embedding</artifactId>
  <name>Intarsia: example of a program that embeds the library</name>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>
  <dependencies>
    <!-- All that a program needs. Outside this source tree it also names the version. -->
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-library</artifactId></dependency>
  </dependencies>
</project>
