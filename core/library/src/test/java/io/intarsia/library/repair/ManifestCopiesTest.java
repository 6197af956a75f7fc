package io.intarsia.library.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Version;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.maintenance.VerifyResult;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.DiskManifest.PartitionEntry;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSink;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.transfer.PushVersion;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Inserter;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repair restores versions whose readers had other version numbers and other messages. */
class ManifestCopiesTest {
  private static final ImageReference VERSION = new ImageReference("disk", 1);
  private static final Progress NONE = Progress.none();

  @TempDir Path temporary;
  private Path store;
  private Path disk;
  private String checkedIn;

  /**
   * The disk has all three kinds of text: partition table problems, file system problems, notes.
   */
  @BeforeEach
  void checkIn() throws IOException {
    disk = temporary.resolve("disk.raw");
    var fixture = getClass().getResourceAsStream("/store-with-notes-f07e40c0.zip");
    try (ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(fixture))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().equals("disk.raw")) {
          Files.copy(zip, disk);
        }
      }
    }
    store = create("store");
    try (Library library = Libraries.open(store)) {
      checkedIn = library.checkIn(CheckInRequest.of(disk, "disk"), NONE).id();
    }
  }

  @Test
  void verifyAddsTheCopyThatRepairNeeds() throws IOException {
    Fingerprint id = rewriteAsOtherReaders();
    assertThat(verify().damaged()).isEmpty();
    assertRepaired(store, id);
  }

  @Test
  void pushedVersionIsRepairedWithoutVerify() throws IOException {
    Fingerprint id = rewriteAsOtherReaders();
    Path other = create("other");
    try (Library from = Libraries.open(store);
        Library to = Libraries.open(other)) {
      new PushVersion(LibraryServices.of(from).transfer(), LibraryServices.of(to).transfer(), NONE)
          .run(VERSION, null);
    }
    assertRepaired(other, id);
  }

  @Test
  void copyFollowsCheckInReindexAndRemoval() throws IOException {
    assertThat(copies()).containsExactly(copy(checkedIn));
    rewriteAsOtherReaders();
    try (Library library = Libraries.open(store)) {
      library.gc(false, NONE);
      assertThat(copies()).isEmpty();
      assertThat(library.reindex(VERSION, NONE).id()).isEqualTo(checkedIn);
      library.gc(false, NONE);
      assertThat(copies()).containsExactly(copy(checkedIn));
      library.changeSettings(settings -> settings.withUndeleteDays(0));
      library.remove(VERSION, false);
      library.gc(false, NONE);
      assertThat(copies()).isEmpty();
    }
  }

  @Test
  void damagedCopyIsReportedAndReplaced() throws IOException {
    byte[] intact = Files.readAllBytes(copy(checkedIn));
    byte[] damaged = intact.clone();
    damaged[damaged.length / 2] ^= 1;
    Files.write(copy(checkedIn), damaged);
    assertThat(verify().damaged())
        .extracting(damage -> store.resolve(damage.file()))
        .containsExactly(copy(checkedIn));
    try (Library library = Libraries.open(store)) {
      assertThat(library.repair(List.of(), KeySource.NONE, NONE).damaged()).isEmpty();
    }
    assertThat(copy(checkedIn)).hasBinaryContent(intact);
  }

  private void assertRepaired(Path damaged, Fingerprint id) throws IOException {
    deleteObjectPacks(damaged, id);
    try (Library library = Libraries.open(damaged)) {
      RepairResult result = library.repair(List.of(disk), KeySource.NONE, NONE);
      assertThat(result.damaged()).isEmpty();
      assertThat(result.reindexed()).containsExactly("disk@1");
      library.gc(false, NONE);
      assertThat(library.verify(VerifyRequest.full(), NONE).damaged()).isEmpty();
    }
    try (Workspace workspace = new Workspace(damaged)) {
      assertThat(VersionFinder.version(workspace, VERSION).manifest()).isEqualTo(id);
    }
  }

  private static void deleteObjectPacks(Path store, Fingerprint root) throws IOException {
    Set<String> packs = new HashSet<>();
    try (Workspace workspace = new Workspace(store)) {
      List<Fingerprint> objects = new ArrayList<>(List.of(root));
      while (!objects.isEmpty()) {
        Fingerprint object = objects.removeLast();
        Place place = Objects.requireNonNull(workspace.store().reader().locate(object));
        packs.add(PackLayout.key(place.frame().pack()));
        objects.addAll(workspace.objects().get(object).objectRefs());
      }
    }
    for (String pack : packs) {
      Files.delete(store.resolve(pack));
    }
  }

  /**
   * Replaces the version's manifests with ones that the current readers cannot produce, and writes
   * no copy of them.
   */
  private Fingerprint rewriteAsOtherReaders() throws IOException {
    try (Workspace workspace = new Workspace(store);
        Inserter inserter = workspace.store().inserter()) {
      VersionFinder.Found found = VersionFinder.version(workspace, VERSION);
      ObjectSource objects = workspace.objects();
      DiskManifest original =
          DiskManifest.get(
              objects, ImageManifest.get(objects, found.manifest()).disks().getFirst());
      List<PartitionEntry> partitions = new ArrayList<>();
      for (PartitionEntry entry : original.partitions()) {
        partitions.add(
            new PartitionEntry(
                entry.partition(),
                entry.signature(),
                entry.problem() == null ? null : "another problem",
                rewrite(entry.fileSystem(), objects, inserter::putObject)));
      }
      Fingerprint rewritten =
          new DiskManifest(
                  original.size(),
                  original.scheme(),
                  List.of("Another problem."),
                  partitions,
                  original.nodes(),
                  0)
              .put(inserter::putObject);
      Fingerprint id =
          new ImageManifest(List.of(rewritten), List.of(), List.of(), null, null)
              .put(inserter::putObject);
      inserter.seal();
      Version version = found.version();
      workspace.commit(
          inserter,
          catalog ->
              VersionRecord.of(
                  new CatalogChange.VersionReplaced(
                      version.id(),
                      id.toBytes(),
                      version.sizes(),
                      catalog.fileSystems(version.id()))));
      return id;
    }
  }

  private static @Nullable Fingerprint rewrite(
      @Nullable Fingerprint fileSystem, ObjectSource objects, ObjectSink sink) throws IOException {
    if (fileSystem == null) {
      return null;
    }
    FileSystemManifest original = FileSystemManifest.get(objects, fileSystem);
    return new FileSystemManifest(
            original.type(),
            original.uuid(),
            original.label(),
            original.blockSize(),
            "ext4/0",
            original.root(),
            original.files(),
            original.directories(),
            List.of("Another note."),
            original.hardLinks(),
            null,
            null)
        .put(sink);
  }

  private Path create(String name) throws IOException {
    Store.create(temporary.resolve(name), StoreOptions.DEFAULT).close();
    return temporary.resolve(name);
  }

  private VerifyResult verify() throws IOException {
    try (Library library = Libraries.open(store)) {
      return library.verify(VerifyRequest.full(), NONE);
    }
  }

  private Path copy(String id) {
    return store.resolve("service/manifests/" + id + ".json");
  }

  private List<Path> copies() throws IOException {
    try (Stream<Path> files = Files.list(store.resolve("service/manifests"))) {
      return files.toList();
    }
  }
}
