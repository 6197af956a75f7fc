<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.intarsia</groupId><artifactId>intarsia</artifactId><version>0.9.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>intarsia-cli</artifactId>
  <name>Intarsia: cli</name>
  <description>The command-line program, which assembles all modules</description>
  <dependencies>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-library</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-live</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-nbd</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-backup</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-boot</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-fuse</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-directory</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-command</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-maintain</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-text</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-server</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cluster</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-mirror</artifactId></dependency>
    <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-nightly</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.tomlj</groupId><artifactId>tomlj</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- SQLite's driver logs through slf4j, which warns on standard error if it has no backend. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope></dependency>
  </dependencies>
  <properties>
    <intarsia.commit>unknown commit</intarsia.commit>
  </properties>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>**/*.properties</include></includes></resource>
      <resource><directory>src/main/resources</directory><excludes><exclude>**/*.properties</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path-of-the-launcher</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/app</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The test cluster comes from the cluster module's test jar, which is not built when tests are skipped. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.intarsia</groupId><artifactId>intarsia-cluster</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
