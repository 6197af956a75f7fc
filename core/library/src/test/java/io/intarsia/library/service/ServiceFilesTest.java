package io.intarsia.library.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.spare.EssentialFile;
import io.intarsia.library.spare.ServiceCheck;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.session.LocalCoordination;
import io.intarsia.testing.TestKeys;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceFilesTest {
  @TempDir Path directory = Path.of("");

  @Test
  void writesListsAndDeletesFiles() throws IOException {
    try (Library library = Libraries.create(directory.resolve("store"), 1 << 16)) {
      ServiceFiles files = LocalServices.of(library).serviceFiles();
      assertThat(files.read("accounts")).isNull();
      files.change("accounts", before -> before + " one");
      files.change("accounts", before -> before + ", twö");
      files.change("jobs/a-1", _ -> "");
      assertThat(files.read("accounts")).isEqualTo("null one, twö");
      assertThat(files.list("jobs/")).containsExactly("jobs/a-1");
      long stamp = files.stamp("accounts");
      files.change("accounts", _ -> null);
      assertThat(stamp).isNotZero();
      assertThat(files.stamp("accounts")).isZero();
      assertThat(files.read("accounts")).isNull();
      assertThatThrownBy(() -> files.read("../store")).isInstanceOf(RuntimeException.class);
    }
  }

  @Test
  void refusesUndeclaredFiles() throws IOException {
    Libraries.create(directory.resolve("store"), 1 << 16).close();
    try (Workspace workspace = new Workspace(directory.resolve("store"))) {
      assertThatThrownBy(() -> ServiceFiles.change(workspace, "new", _ -> ""))
          .hasMessageContaining("not declared");
      assertThatThrownBy(() -> Blobs.write(workspace.store().parts().blobs(), "new", new byte[1]))
          .hasMessageContaining("not declared");
    }
  }

  @ParameterizedTest
  @CsvSource({",new", "old,new", "old,"})
  void aCrashLeavesNeitherDamageNorAnOutdatedCopy(@Nullable String before, @Nullable String after)
      throws IOException {
    String file = "service/tokens.json";
    boolean isDone = false;
    for (int writes = 0; !isDone; writes++) {
      BlobStore blobs = new MemoryBlobs();
      ServiceStore files = new ServiceStore(blobs, ServiceStore.Copies.MAINTAINED);
      Blobs.write(blobs, Inventory.COMPLETE, new byte[0]);
      Blobs.write(blobs, LocalCoordination.INVENTORY_MARKER, new byte[0]);
      files.write(file, before);
      try {
        new ServiceStore(crashingAfter(writes, blobs), files.copies()).write(file, after);
        isDone = true;
      } catch (EOFException e) {
        assertThat(files.read(file)).isIn(before, after);
      }
      assertThat(ServiceCheck.of(files).damages()).isEmpty();
      String visible = files.read(file);
      blobs.delete(file);
      EssentialFile left = EssentialFile.examine(files, file);
      assertThat(left.text()).isIn(visible, isDone ? after : null);
      assertThat(left.isCurrent("old") && !"old".equals(visible)).isFalse();
    }
  }

  private static BlobStore crashingAfter(int writes, BlobStore blobs) {
    AtomicInteger left = new AtomicInteger(writes);
    return (BlobStore)
        Proxy.newProxyInstance(
            BlobStore.class.getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (_, method, arguments) -> {
              if (Set.of("replace", "delete").contains(method.getName())
                  && left.getAndDecrement() == 0) {
                throw new EOFException();
              }
              try {
                return method.invoke(blobs, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  @Test
  void appliesAllConcurrentChanges() throws Exception {
    try (Library library = Libraries.create(directory.resolve("store"), 1 << 16)) {
      ServiceFiles files = LocalServices.of(library).serviceFiles();
      Callable<Boolean> change =
          () -> {
            files.change("tokens", before -> (before == null ? "" : before) + "x");
            return true;
          };
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(20, change))) {
          assertThat(done.get()).isTrue();
        }
      }
      assertThat(files.read("tokens")).hasSize(20);
    }
  }

  @Test
  void reportsCorruptionAndDeniesNonAdministrators() throws IOException {
    try (Library library = Libraries.create(directory.resolve("store"), 1 << 16)) {
      ServiceFiles files = LocalServices.of(library).serviceFiles();
      files.change("accounts", _ -> "somebody");
      Path file = directory.resolve("store/service/accounts.json");
      Files.writeString(file, Files.readString(file).replace("some", "each"));
      assertThat(files.read("accounts")).as("from the spare copy").isEqualTo("somebody");
      Files.delete(directory.resolve("store/service/copies/accounts.json"));
      assertThatThrownBy(() -> files.read("accounts")).isInstanceOf(DamagedException.class);
      try (Library other =
          Libraries.forUser(library, new Principal("anna.test", Set.of(), false))) {
        assertThatThrownBy(() -> LocalServices.of(other).serviceFiles())
            .isInstanceOf(NotAllowedException.class);
      }
    }
  }

  @Test
  void encryptsFilesInAnEncryptedStore() throws IOException {
    Secret secret = Secret.of(TestKeys.hexadecimal(1));
    try (Library library =
        Libraries.createEncrypted(
                directory.resolve("store"), StoreOptions.ofChunkSize(1 << 16), secret)
            .library()) {
      ServiceFiles files = LocalServices.of(library).serviceFiles();
      files.change("accounts", _ -> "somebody");
      assertThat(files.read("accounts")).isEqualTo("somebody");
      assertThat(Files.readAllBytes(directory.resolve("store/service/accounts.json")))
          .asString(StandardCharsets.ISO_8859_1)
          .doesNotContain("somebody");
    }
  }
}
