package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.Catalog;
import io.intarsia.library.boot.BootChunks;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.history.RemovedVersions;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.SearchedVersions;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeySource;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work that covers all images does not ask the catalog or the store about each of them. */
class ManyImagesTest {
  private static final int IMAGES = 5;

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Library library;
  private final Workspace workspace;
  private final Path disk;

  ManyImagesTest(@TempDir Path directory) throws IOException {
    Path store = directory.resolve("store");
    library = Libraries.create(store, 4096);
    workspace =
        new Workspace(recording(StoreBackend.class, StoreBackend.of(store)), KeySource.NONE);
    disk = Files.write(directory.resolve("disk"), new byte[4096]);
  }

  @BeforeEach
  void checkInImages() throws IOException {
    for (int i = 0; i < IMAGES; i++) {
      library.checkIn(CheckInRequest.of(disk, "image" + i), Progress.none());
    }
  }

  @AfterEach
  void close() throws IOException {
    workspace.close();
    library.close();
  }

  @Test
  void defaultVersionsTakeOneCatalogCall() throws IOException {
    var readable = workspace.readable(recording(Catalog.class, workspace.catalog()));
    calls.clear();
    assertThat(VersionFinder.readable(readable, true)).hasSize(IMAGES);
    assertThat(calls).containsExactly("defaults");
  }

  @Test
  void searchesShareTheirVersionsUntilTheNextRecord() throws IOException {
    List<VersionFinder.Found> first = SearchedVersions.of(workspace, null, false);
    try (Workspace other = new Workspace(workspace)) {
      assertThat(SearchedVersions.of(other, null, false)).isSameAs(first);
      library.remove(new ImageReference("image0", 1), false);
      assertThat(SearchedVersions.of(other, null, false)).hasSize(IMAGES - 1);
    }
  }

  @Test
  void gcFindsRetainedVersionsWithoutVisitingEachImage() throws IOException {
    library.remove(new ImageReference("image0", 1), false);
    RemovedVersions removed = new RemovedVersions(workspace);
    Catalog catalog = recording(Catalog.class, workspace.catalog());
    assertThat(removed.retained(catalog)).hasSize(1);
    calls.clear();
    assertThat(removed.retained(catalog)).hasSize(1);
    assertThat(calls).doesNotContain("versions").containsOnlyOnce("record");
  }

  @Test
  void gcSeesAGracePeriodThatBeginsWhileItMarks() throws IOException {
    RemovedVersions removed = new RemovedVersions(workspace);
    assertThat(removed.retained(workspace.catalog())).isEmpty();
    LibraryServices.of(library).recovery().removeWithGrace(new ImageReference("image0", 1));
    // once for its grace period, and once for undelete.days
    assertThat(removed.retained(workspace.catalog())).hasSize(2);
  }

  @Test
  void optimizeDoesNotLookForEachBootTrace() throws IOException {
    var versions = workspace.catalog().presentVersions();
    BootChunks.of(workspace, versions); // opens the store
    calls.clear();
    BootChunks.of(workspace, versions.subList(0, 1));
    List<String> forOne = List.copyOf(calls);
    calls.clear();
    BootChunks.of(workspace, versions);
    assertThat(calls).isNotEmpty().isEqualTo(forOne);
  }

  private <T> T recording(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              calls.add(method.getName());
              try {
                Object result = method.invoke(real, arguments);
                return result instanceof BlobStore blobs
                    ? recording(BlobStore.class, blobs)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
