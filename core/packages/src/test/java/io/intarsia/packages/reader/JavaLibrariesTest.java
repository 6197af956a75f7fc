package io.intarsia.packages.reader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.packages.HostFile;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.advisory.AdvisoryFiles;
import io.intarsia.packages.advisory.Findings;
import io.intarsia.packages.language.GoProgram;
import io.intarsia.packages.language.JavaArchive;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From archives to findings. benchmarks/java-libraries.sh does the same with real libraries. */
class JavaLibrariesTest {
  @TempDir Path root;
  @TempDir Path feed;

  private static final class Archive {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final ZipOutputStream zip = new ZipOutputStream(bytes);

    Archive file(String name, byte[] content) throws IOException {
      zip.putNextEntry(new ZipEntry(name));
      zip.write(content);
      return this;
    }

    Archive classes(String namespace, int count) throws IOException {
      for (int i = 0; i < count; i++) {
        file(namespace.replace('.', '/') + "/C" + i + ".class", new byte[0]);
      }
      return this;
    }

    Archive manifest(String text) throws IOException {
      return file("META-INF/MANIFEST.MF", text.getBytes(UTF_8));
    }

    Archive pom(String group, String artifact, String version) throws IOException {
      return file(
          "META-INF/maven/%s/%s/pom.properties".formatted(group, artifact),
          "groupId=%s\nartifactId=%s\nversion=%s\n"
              .formatted(group, artifact, version)
              .getBytes(UTF_8));
    }

    byte[] finish() throws IOException {
      zip.close();
      return bytes.toByteArray();
    }
  }

  @BeforeEach
  void writeFeed() throws IOException {
    advisory("org.springframework:spring-beans", "5.3.18", "");
    advisory("org.apache.kafka:kafka-clients", "3.7.1", "");
    advisory("org.apache.tomcat:tomcat-catalina", "9.0.83", "");
    advisory("com.h2database:h2", "2.1.210", "");
    advisory("com.squareup.okio:okio", "3.4.0", "");
    advisory("org.json:json", "20231013", "");
    advisory("org.apache.ant:ant", "1.9", "");
    advisory("org.jenkins-ci.plugins:ant", "2.0", "\"1.9\"");
    advisory("org.dom4j:dom4j", "2.1.3", "\"2.1.1\"");
    advisory("dom4j:dom4j", "1.7", "\"1.6.1\"");
    advisory("org.beanshell:bsh", "2.0b6", "\"2.0b4\"");
  }

  private void advisory(String name, String fixed, String listed) throws IOException {
    Files.writeString(
        feed.resolve(name + ".json"),
        """
        {"id": "GHSA-%d", "modified": "2025-01-01T00:00:00Z", "affected": [{
          "package": {"ecosystem": "Maven", "name": "%s"}, "versions": [%s],
          "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "%s"}]}]}]}
        """
            .formatted(name.hashCode(), name, listed, fixed));
  }

  private InstalledSoftware read() throws IOException {
    SoftwareReader.Source source =
        new SoftwareReader.Source("p1", HostFile.tree(root), List.of(new HostFile(root)));
    return SoftwareCodec.decode(
        SoftwareCodec.encode(new SoftwareReader(List.of(source), new NoFacts()).read(null)));
  }

  /** The vulnerable libraries, and then the unchecked ones with a question mark. */
  private List<String> scan() throws IOException {
    InstalledSoftware software = read();
    Findings findings = new Findings();
    findings.ask(software);
    assertThat(AdvisoryFiles.read(feed, findings).unread()).isEmpty();
    Findings.Result result = findings.of(software);
    List<String> lines = new ArrayList<>();
    result.vulnerable().keySet().forEach(each -> lines.add(each.name() + " " + each.version()));
    result.unchecked().forEach(each -> lines.add(each.software().name() + "?"));
    return lines;
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-clients-3.0.0, org.apache.kafka, '', '', org.apache.kafka:kafka-clients 3.0.0",
    "okio-2.8.0, okio, '', '', com.squareup.okio:okio 2.8.0",
    "com.h2database.h2-1.4.200, org.h2, '', '', com.h2database:h2 1.4.200",
    // fixed, or without any advisory
    "kafka-clients-3.7.1, org.apache.kafka, '', '', ''",
    "antlr-2.7.7, antlr, '', '', ''",
    // the same artifact in several groups
    "dom4j-1.6.1, org.dom4j, '', '', dom4j:dom4j 1.6.1",
    "dom4j-2.1.1, org.dom4j, '', '', org.dom4j:dom4j 2.1.1",
    "ant-1.9, org.apache.tools.ant, '', '', ''",
    // classes that do not resemble the group
    "bsh-2.0b4, bsh, '', '', org.beanshell:bsh 2.0b4",
    "json-1.0, com.example.json, '', '', json?",
    "spring-beans-5.3.15, com.example, '', '', spring-beans?",
    // with a prefix
    "processed_okio-2.8.0, okio, '', '', com.squareup.okio:okio 2.8.0",
    "apache-ant-1.8, org.apache.tools.ant, '', '', org.apache.ant:ant 1.8",
    "android-dom4j-0.1, org.dom4j, '', '', android-dom4j?",
    "kafka-ant-1.8, org.apache.kafka.ant, '', '', ''",
    // renamed
    "catalina, org.apache.catalina, Apache Tomcat, 9.0.1, org.apache.tomcat:tomcat-catalina 9.0.1",
    "lib-1.0, org.springframework, spring-beans, 5.3.1, org.springframework:spring-beans 5.3.1",
    "spring-9.0, org.springframework, spring-beans, 5.3.1, org.springframework:spring-beans 5.3.1",
    "driver, org.h2.tools, H2 Database Engine, 1.4.200, com.h2database:h2 1.4.200",
    "driver, org.h2.tools, H2 Database Engine, 2.2.224, driver?",
    "h2, org.h2.tools, H2 Database Engine, 2.2.224, ''",
    "queue-3.0.0, org.apache.kafka, '', '', queue?",
    "kafka-clients, org.apache.kafka, '', '', kafka-clients?",
  })
  void identifiesLibraryOrReportsIt(
      String file, String classes, String title, String version, String result) throws IOException {
    String manifest =
        "Implementation-Title: %s\r\nImplementation-\r\n Version: %s".formatted(title, version);
    Files.write(
        root.resolve(file + ".jar"), new Archive().manifest(manifest).classes(classes, 1).finish());
    assertThat(String.join(", ", scan())).isEqualTo(result);
  }

  @Test
  void identifiesArchiveWhoseOnlyPomIsOfShadedLibrary() throws IOException {
    Archive shaded = new Archive().classes("org.apache.kafka", 1).pom("org.json", "json", "1");
    Files.write(root.resolve("kafka-clients-3.0.0.jar"), shaded.finish());
    assertThat(scan()).containsExactly("org.apache.kafka:kafka-clients 3.0.0", "org.json:json 1");
  }

  @Test
  void reportsUndeclaredLibraryInZip64UberJar() throws IOException {
    Archive uber =
        new Archive().manifest("Main-Class: com.example.C0").pom("com.example", "spring-demo", "1");
    uber.classes("com.example", 200).classes("org.springframework.beans", 65_536);
    Files.write(root.resolve("spring-demo.jar"), uber.finish());
    assertThat(scan()).containsExactly("org.springframework.*?");
  }

  @ParameterizedTest
  @CsvSource({
    "org.apache.xalan, 2.7.2, ''",
    "org.apache.xalan, 1.0, org.apache.xpath.*?",
    "com.example, 2.7.2, org.apache.xpath.*?",
  })
  void acceptsClassesThatManifestDeclaresAsItsOwn(String main, String version, String result)
      throws IOException {
    String manifest =
        """
        Main-Class: %s.C0

        Name: org/apache/xalan/
        Implementation-Version: 2.7.2

        Name: org/apache/xpath/
        Implementation-Version: %s
        """
            .formatted(main, version);
    Archive jar = new Archive().manifest(manifest);
    jar.classes("org.apache.xalan", 100).classes("org.apache.xpath", 100);
    Files.write(root.resolve("xalan-2.7.2.jar"), jar.finish());
    assertThat(String.join(", ", scan())).isEqualTo(result);
  }

  @Test
  void distrustsPackedBundleVersion() throws IOException {
    advisory("org.apache.derby:derby", "10.14.3", "");
    Archive jar = new Archive().manifest("Bundle-Version: 10.14.2000000.1828579");
    Files.write(root.resolve("derby.jar"), jar.classes("org.apache.derby", 1).finish());
    assertThat(scan()).containsExactly("derby?");
  }

  @Test
  void readsNestedArchivesPastDamagedOne() throws IOException {
    byte[] filler = new byte[3 << 19];
    new Random(1).nextBytes(filler);
    Archive war =
        new Archive()
            .file("lib/broken.jar", filler)
            .file("lib/okio-2.8.0.jar", new Archive().classes("okio", 1).finish());
    Files.write(root.resolve("shop.zip"), new Archive().file("a.war", war.finish()).finish());
    assertThat(scan()).containsExactly("com.squareup.okio:okio 2.8.0", "broken.jar?");
    assertThat(read().packages())
        .extracting(InstalledPackage::fullLocation)
        .containsExactly(
            "/shop.zip!/a.war!/lib/broken.jar", "/shop.zip!/a.war!/lib/okio-2.8.0.jar");
    assertThat(read().notes())
        .containsExactly("/shop.zip: a.war!/lib/broken.jar: not a ZIP archive");
  }

  @Test
  void ignoresArchivesWithoutLibraries() throws IOException {
    byte[] text = "text".getBytes(UTF_8);
    Files.write(root.resolve("export.par"), text);
    Files.write(root.resolve("photos.zip"), new Archive().file("old.rar", text).finish());
    Files.write(root.resolve("okio-2.8.0-sources.jar"), new Archive().file("A.kt", text).finish());
    assertThat(read().packages()).isEmpty();
    assertThat(read().notes()).isEmpty();
  }

  @Test
  void namesEachCopyOfCachedContentByItsOwnFile() throws IOException {
    Map<String, byte[]> cache = new HashMap<>();
    FoundPackages found =
        new FoundPackages(
            new Facts() {
              @Override
              public byte @Nullable [] find(String id) {
                return cache.get(id);
              }

              @Override
              public void keep(String id, byte[] fact) {
                cache.put(id, fact);
              }

              @Override
              public Facts digests(String algorithm) {
                return new NoFacts();
              }

              @Override
              public Facts ofFormat(String name) {
                return new NoFacts();
              }
            });
    byte[] jar = new Archive().classes("okio", 1).finish();
    HostFile copy = new HostFile(Files.write(root.resolve("copy.jar"), jar));
    HostFile named = new HostFile(Files.write(root.resolve("okio-2.8.0.jar"), jar));
    found.read(copy, "first", "/copy.jar", JavaArchive::read);
    found.read(named, "first", "/a/okio-2.8.0.jar", JavaArchive::read);
    found.read(copy, "second", "/program", GoProgram::read);
    found.read(named, "second", "/b/okio-2.8.0.jar", JavaArchive::read);
    assertThat(found.packages())
        .extracting(InstalledPackage::name)
        .containsExactly("copy", "okio", "okio");
  }
}
