<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.intarsia</groupId><artifactId>intarsia</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>intarsia-operations</artifactId>
  <name>Intarsia: operations</name>
  <description>Maintenance, repair, replication, deployment, backup records and publications</description>

  <dependencies>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-inspect</artifactId></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The fixtures come from the versions module's test jar, which is not built when tests are skipped. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-versions</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
