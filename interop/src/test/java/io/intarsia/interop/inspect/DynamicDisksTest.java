package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.formats.partition.ldm.TestGroup;
import io.intarsia.formats.partition.ldm.TestGroup.Disk;
import io.intarsia.formats.partition.ldm.TestGroup.Kind;
import io.intarsia.interop.Cli;
import io.intarsia.interop.Fat;
import io.intarsia.interop.Images;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files on Windows dynamic disks. */
class DynamicDisksTest {
  private static final List<Kind> KINDS = List.of(Kind.SPANNED, Kind.STRIPED, Kind.MIRRORED);
  private static final String OVF =
      """
      <Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1">
      <References><File ovf:id="f1" ovf:href="first.raw"/><File ovf:id="f2" ovf:href="second.raw"/></References>
      <DiskSection><Disk ovf:diskId="d1" ovf:fileRef="f1"/><Disk ovf:diskId="d2" ovf:fileRef="f2"/></DiskSection>
      <VirtualSystem ovf:id="vm"/>
      </Envelope>
      """;

  @TempDir Path tmp;

  @Test
  void readsFilesAndKeepsThemWhenFreeSpaceIsDropped() throws IOException {
    TestGroup group = new TestGroup(new Random(1), 4096);
    Disk mbr = group.disk(false);
    Disk gpt = group.disk(true);
    for (Kind kind : KINDS) {
      Path volume = Fat.make(tmp.resolve("volume"), "", 1, 512 << 10);
      Path file = Images.random(tmp.resolve(kind.name()), kind.name().hashCode(), 300_000);
      Fat.mtools(volume, "mcopy", file, "::/file");
      group.volume(kind.name(), kind, Files.readAllBytes(volume), mbr, gpt);
    }
    Path first = mbr.write(tmp.resolve("first.raw"));
    Path second = gpt.write(tmp.resolve("second.raw"));
    Cli cli = Cli.create(tmp.resolve("store"));

    Path ovf = Files.writeString(tmp.resolve("both.ovf"), OVF);
    cli.good(
        "checkin",
        ovf,
        "both",
        "--free-space",
        "drop",
        "--allow-backing",
        first,
        "--allow-backing",
        second);
    cli.good("checkin", second, "one");

    for (Kind kind : KINDS) {
      assertThat(cli.good("cat", path("both", kind)))
          .isEqualTo(Files.readAllBytes(tmp.resolve(kind.name())));
    }
    assertThat(cli.good("cat", path("one", Kind.MIRRORED)))
        .isEqualTo(Files.readAllBytes(tmp.resolve("MIRRORED")));
    Cli.Outcome incomplete = cli.run("cat", path("one", Kind.SPANNED));
    assertThat(incomplete.status()).isEqualTo(1);
    assertThat(incomplete.out()).isEmpty();
    assertThat(incomplete.err()).contains("one of its dynamic disks is missing");
  }

  private static String path(String image, Kind kind) {
    return image + ":" + TestGroup.NAME + "/" + kind + ":/file";
  }
}
