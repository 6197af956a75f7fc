<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.intarsia</groupId><artifactId>intarsia</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>intarsia-versions</artifactId>
  <name>Intarsia: versions</name>
  <description>Images and versions: manifests, records, permissions, retention and read access</description>

  <dependencies>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-bytes</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-formats</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-filesystems</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-store</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-catalog</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The modules above share the test fixtures. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- FuzzInputs comes from the bytes module's test jar, which is not built when tests are skipped. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-bytes</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
