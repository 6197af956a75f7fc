package io.intarsia.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everyday commands list no directory that grows with the store. */
class StoreAgeTest {
  private static final String UUID = "00000000-0000-0000-0000-000000000001";

  @TempDir Path directory = Path.of("");
  private final KeySource keys = () -> Secret.of(TestKeys.hexadecimal(2));
  private final byte[] disk = new byte[64 << 10];
  private final Random random = new Random(1);

  /** The number of keys that listings have returned, by prefix. */
  private final Map<String, Integer> listed = new ConcurrentHashMap<>();

  @ParameterizedTest(name = "encrypted: {0}")
  @ValueSource(booleans = {false, true})
  void listedKeyCountDoesNotGrowWithTheStore(boolean isEncrypted) throws IOException {
    Path store = directory.resolve("store");
    StoreOptions options = StoreOptions.ofChunkSize(4096);
    try (Library library =
        isEncrypted
            ? Libraries.createEncrypted(store, options, Secret.of(TestKeys.hexadecimal(2)))
                .library()
            : Libraries.create(store, options)) {
      random.nextBytes(disk);
      backUp(library);
    }
    Map<String, Integer> baseline = keysListedByOneBackup(store);
    try (Library library = Libraries.open(store, keys)) {
      for (int i = 0; i < 10; i++) {
        backUp(library);
      }
    }
    assertThat(keysListedByOneBackup(store)).isEqualTo(baseline).containsKey("records/");
  }

  private Map<String, Integer> keysListedByOneBackup(Path store) throws IOException {
    listed.clear();
    StoreBackend location = counting(StoreBackend.class, StoreBackend.of(store));
    try (Library library = Libraries.open(location, keys, Principal.ofProcess())) {
      int version = backUp(library);
      assertThat(library.list()).hasSize(1);
      assertThat(LibraryServices.of(library).backups().list().getFirst().lastGood())
          .hasFieldOrPropertyWithValue("version", version);
    }
    listed.remove("index/"); // merging limits the number of segments
    return Map.copyOf(listed);
  }

  private int backUp(Library library) throws IOException {
    disk[random.nextInt(disk.length)]++;
    Path file = Files.write(directory.resolve("disk"), disk);
    int version = library.checkIn(CheckInRequest.of(file, "vm"), Progress.none()).version();
    LibraryServices.of(library)
        .backups()
        .report(new BackupAttempt("vm", UUID, "host", "vm", version, null, List.of(), null, 0, 0));
    return version;
  }

  private <T> T counting(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                Object result = method.invoke(real, arguments);
                if (result instanceof List<?> found) {
                  listed.merge((String) arguments[0], found.size(), Integer::sum);
                }
                return result instanceof BlobStore blobs
                    ? counting(BlobStore.class, blobs)
                    : result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }
}
