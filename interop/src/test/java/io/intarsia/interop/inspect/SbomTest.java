package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.packageurl.PackageURL;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.cyclonedx.Version;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Component;
import org.cyclonedx.parsers.JsonParser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.spdx.jacksonstore.MultiFormatStore;
import org.spdx.library.SpdxModelFactory;
import org.spdx.library.model.v2.SpdxDocument;
import org.spdx.storage.simple.InMemSpdxStore;

/** The libraries of CycloneDX and SPDX accept the bills of materials. */
class SbomTest {
  @TempDir Path tmp;
  private Cli cli;

  @BeforeEach
  void checkInImage() throws Exception {
    Path tree = tmp.resolve("tree");
    Files.createDirectories(tree.resolve("var/lib/dpkg"));
    Files.createDirectories(tree.resolve("etc"));
    Files.writeString(
        tree.resolve("etc/os-release"), "ID=debian\nVERSION_ID=12\nPRETTY_NAME=\"Debian 12\"\n");
    Files.writeString(
        tree.resolve("var/lib/dpkg/status"),
        """
        Package: libssl3
        Status: install ok installed
        Architecture: amd64
        Source: openssl (3.0.11-1)
        Version: 3.0.11-1~deb12u2+b1

        Package: libstdc++6
        Status: install ok installed
        Architecture: amd64
        Version: 1:12.2.0-14
        """);
    addNpmPackage(
        tree, "@scope/thing", "(Apache-2.0 OR MIT) AND GPL-2.0-only WITH GCC-exception-2.0");
    addNpmPackage(tree, "other", "as you like (really)");
    Images.ext(tmp.resolve("disk.raw"), "-t ext4", tree, "8M");
    cli = Cli.create(tmp.resolve("store"));
    cli.good("checkin", tmp.resolve("disk.raw"), "disk");
  }

  private static void addNpmPackage(Path tree, String name, String licence) throws Exception {
    Path folder = Files.createDirectories(tree.resolve("opt/node_modules").resolve(name));
    Files.writeString(
        folder.resolve("package.json"),
        "{\"name\": \"%s\", \"version\": \"1.0.0\", \"license\": \"%s\"}".formatted(name, licence));
  }

  @Test
  void writesValidCycloneDx() throws Exception {
    byte[] document = cli.good("sbom", "disk");
    assertThat(new JsonParser().validate(document, Version.VERSION_16)).isEmpty();
    Bom bom = new JsonParser().parse(document);
    List<String> urls =
        bom.getComponents().stream().map(Component::getPurl).filter(url -> url != null).toList();
    assertThat(urls)
        .containsExactly(
            "pkg:deb/debian/libssl3@3.0.11-1~deb12u2%2Bb1"
                + "?arch=amd64&distro=debian-12&upstream=openssl%403.0.11-1",
            "pkg:deb/debian/libstdc%2B%2B6@1:12.2.0-14?arch=amd64&distro=debian-12",
            "pkg:npm/%40scope/thing@1.0.0",
            "pkg:npm/other@1.0.0");
    assertThat(bom.getComponents())
        .filteredOn(each ->
            each.getLicenses() != null
                && each.getLicenses().getItems().stream()
                    .anyMatch(item -> item.getExpression() != null))
        .hasSize(1);
    assertThat(new PackageURL(urls.get(1)).getVersion()).isEqualTo("1:12.2.0-14");
    assertThat(cli.good("sbom", "disk@1")).isEqualTo(document);
  }

  @Test
  void writesValidSpdx() throws Exception {
    Path file = tmp.resolve("disk.spdx.json");
    cli.good("sbom", "disk", "--format", "spdx", "--output", file);
    System.setProperty("org.spdx.useJARLicenseInfoOnly", "true");
    SpdxModelFactory.init();
    try (MultiFormatStore store =
        new MultiFormatStore(new InMemSpdxStore(), MultiFormatStore.Format.JSON)) {
      SpdxDocument document =
          store.deSerialize(new ByteArrayInputStream(Files.readAllBytes(file)), false);
      assertThat(document.verify()).isEmpty();
      assertThat(document.getDocumentDescribes()).hasSize(1);
      assertThat(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
          .contains("pkg:npm/%40scope/thing@1.0.0")
          .containsOnlyOnce("\"LicenseRef-1\",\"name\":\"as you like (really)\"");
    }
  }
}
