<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.intarsia</groupId><artifactId>intarsia</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>intarsia-directory</artifactId>
  <name>Intarsia: directory</name>
  <description>A directory that deduplicates files as they are written</description>
  <dependencies>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-fuse</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-sqlite</artifactId></dependency>
  </dependencies>
</project>
