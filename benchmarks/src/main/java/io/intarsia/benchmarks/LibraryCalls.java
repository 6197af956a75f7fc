package io.intarsia.benchmarks;

import static java.io.OutputStream.nullOutputStream;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.cluster.ClusterLocation;
import io.intarsia.cluster.ClusterSettings;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.cache.CacheRequest;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.deploy.DeployRequest;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.search.PackageCondition;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.KeySource;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;

/**
 * Makes the calls that {@code commands.py} asks for. Each line of standard input names a call and
 * its arguments, and is answered with an empty line, or with the error.
 */
public final class LibraryCalls {
  private static final Progress QUIET = Progress.none();

  private final StoreLocation location;
  private final Library library;
  private final List<String> words;

  private LibraryCalls(StoreLocation location, Library library, List<String> words) {
    this.location = location;
    this.library = library;
    this.words = words;
  }

  /** Takes a store's directory or a cluster file. */
  public static void main(String[] args) throws IOException {
    Path store = Path.of(args[0]);
    if (!args[0].endsWith(".toml")) {
      serve(StoreLocation.of(store));
      return;
    }
    ClusterSettings settings = ClusterSettings.read(store, System.getenv(), System.err::println);
    try (ClusterLocation cluster = new ClusterLocation(settings)) {
      serve(cluster);
    }
  }

  private static void serve(StoreLocation location) throws IOException {
    try (Library library = Libraries.open(location, KeySource.NONE, Principal.ofProcess())) {
      BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        try {
          new LibraryCalls(location, library, List.of(line.split(" ", -1))).call();
          System.out.println();
        } catch (IOException e) {
          System.out.println(e.toString().replace('\n', ' '));
        }
      }
    }
  }

  private void call() throws IOException {
    switch (word(0)) {
      case "init" -> Libraries.create(path(1), StoreOptions.DEFAULT).close();
      case "config" -> library.settings();
      case "list" -> library.list();
      case "removed" -> library.removed(null);
      case "versions" -> library.versions(word(1));
      case "show" -> library.show(image(1));
      case "log" -> library.log(null, null);
      case "provenance" -> library.provenance(image(1));
      case "outdated" -> library.outdated();
      case "ls" -> library.ls(file(1), /* recursive= */ false, _ -> {});
      case "cat" -> library.cat(file(1), nullOutputStream());
      case "extract" -> library.extract(file(1), path(2), QUIET);
      case "compare" -> library.compare(image(1), image(2));
      case "packages" -> library.software(image(1));
      case "search" ->
          library.search(
              new SearchQuery(word(1).getBytes(UTF_8), null, null, /* allVersions= */ true),
              _ -> {});
      case "search-package" ->
          library.searchPackages(
              new PackageQuery(
                  List.of(PackageCondition.parse(word(1))), null, /* allVersions= */ true),
              (_, _) -> {});
      case "digest" -> library.digest(image(1), 0, QUIET);
      case "checkout" ->
          library.checkOut(
              CheckOutRequest.builder(image(1)).file(path(2)).build(), nullOutputStream(), QUIET);
      case "deploy" -> library.deploy(new DeployRequest(image(1), path(2), null, null), QUIET);
      case "stats" -> library.stats();
      case "similarity" -> library.similarity(List.of(image(1)), /* bySystem= */ false);
      case "cache" -> library.fillCache(new CacheRequest(path(1), 1 << 20), QUIET);
      case "gc" -> library.gc(/* dryRun= */ true, QUIET);
      case "optimize" -> library.optimize(List.of(), /* dryRun= */ true, QUIET);
      case "verify" -> library.verify(VerifyRequest.full(), QUIET);
      case "heal" -> library.heal(QUIET);
      case "repair" -> library.repair(List.of(), KeySource.NONE, QUIET);
      case "describe" -> library.describe(word(1), word(2));
      case "label" -> library.label(word(1), List.of(new ImageLabel("key", word(2))));
      case "access" ->
          library.changeAccess(
              word(1),
              List.of(new AccessGrant(word(2), AccessRight.READ)),
              /* allowUnknown= */ true);
      case "lock" -> library.setLocked(word(1), true);
      case "unlock" -> library.setLocked(word(1), false);
      case "default" -> library.setDefault(word(1), number(2));
      case "rename" -> library.rename(word(1), word(2));
      case "remove" -> library.remove(image(1), /* dryRun= */ false);
      case "keep-last" -> library.removeAllButLast(word(1), number(2), /* dryRun= */ false);
      case "checkin" -> library.checkIn(CheckInRequest.of(path(1), word(2)), QUIET);
      case "checkin-blocks" -> checkInBlocks();
      case "add-similar" -> addSimilar();
      case "report-backup" -> reportBackup(word(1));
      case "reindex" -> library.reindex(image(1), QUIET);
      case "rebuild-catalog" -> library.rebuildCatalog();
      case "rebuild-index" -> library.rebuildIndex(QUIET);
      default -> throw new IllegalArgumentException("unknown call: " + word(0));
    }
  }

  /** Takes a disk, an image, its parent, and the blocks in which the disk differs from that. */
  private void checkInBlocks() throws IOException {
    BitSet changed = new BitSet();
    for (int i = 4; i < words.size(); i++) {
      changed.set(number(i));
    }
    String parent = library.show(image(3)).summary().id();
    try (ByteSource disk = FileSource.open(path(1))) {
      library.checkIn(
          new ChangedDisk(disk, parent, 0, new ChangedBlocks(changed, disk.size())),
          CheckInRequest.builder(word(2)).derivedFrom(image(3)).build(),
          QUIET);
    }
  }

  private void addSimilar() throws IOException {
    try (Workspace workspace = new Workspace(StoreBackend.of(location), KeySource.NONE)) {
      new SimilarVersions(workspace, image(1)).add(words.subList(2, words.size()));
    }
  }

  private void reportBackup(String vm) throws IOException {
    String uuid = UUID.nameUUIDFromBytes(vm.getBytes(UTF_8)).toString();
    int version = library.image(vm).defaultVersion();
    LibraryServices.of(library)
        .backups()
        .report(new BackupAttempt(vm, uuid, "host", vm, version, null, List.of(), null, 0, 0));
  }

  private String word(int index) {
    return words.get(index);
  }

  private int number(int index) {
    return Integer.parseInt(word(index));
  }

  private Path path(int index) {
    return Path.of(word(index));
  }

  private ImageReference image(int index) throws IOException {
    return ImageReference.parse(word(index));
  }

  private PathReference file(int index) throws IOException {
    return PathReference.parse(word(index));
  }
}
