package io.intarsia.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.store.verify.StoreVerifyResult;
import io.intarsia.store.verify.Verify;
import io.intarsia.store.verify.VerifyOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resuming an interrupted verification, including after the store has changed. */
class VerifyResumeTest {
  private static final VerifyOptions ALL = new VerifyOptions(100, 1);

  @TempDir Path temporary;
  private Path directory = Path.of("");

  @BeforeEach
  void makeStore() throws IOException {
    directory = temporary.resolve("store");
    ModelLibrary library = new ModelLibrary(1);
    try (Store store = Store.create(directory, Samples.SMALL)) {
      for (long seed = 1; seed <= 8; seed++) {
        library.checkIn(store, new Random(seed));
      }
    }
  }

  private StoreVerifyResult verify(VerifyOptions options) throws IOException {
    return Verify.run(StoreBackend.of(directory), options, (done, of) -> {});
  }

  private long bytes(String part) throws IOException {
    try (var files = Files.walk(directory.resolve(part))) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private List<Path> packs() throws IOException {
    try (var files = Files.walk(directory.resolve("packs"))) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Interrupts halfway through the packs, which are read in order. */
  private void interruptVerification() throws IOException {
    long before = bytes("index") + bytes("records") + bytes("packs") / 2;
    assertThatThrownBy(() ->
            Verify.run(
                StoreBackend.of(directory),
                ALL,
                (done, of) -> {
                  if (done > before) {
                    throw new IllegalStateException("enough");
                  }
                }))
        .hasMessage("enough");
  }

  @Test
  void resumesWhereItWasInterrupted() throws IOException {
    long all = verify(ALL).readFrameBytes();
    interruptVerification();
    StoreVerifyResult resumed = verify(ALL.resuming());
    assertThat(resumed.skippedBytes()).isBetween(all / 4, all * 3 / 4);
    assertThat(resumed.readFrameBytes()).isEqualTo(all - resumed.skippedBytes());
    assertThat(resumed.damaged()).isEmpty();
    assertThat(verify(ALL.resuming()).readFrameBytes()).isEqualTo(all);
  }

  @Test
  void startsOverUnlessAskedToResume() throws IOException {
    long all = verify(ALL).readFrameBytes();
    interruptVerification();
    StoreVerifyResult restarted = verify(ALL);
    assertThat(restarted.skippedBytes()).isZero();
    assertThat(restarted.readFrameBytes()).isEqualTo(all);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rereadsPacksModifiedSinceInterruption(boolean inPlace) throws IOException {
    interruptVerification();
    Path first = packs().getFirst();
    byte[] bytes = Files.readAllBytes(first);
    bytes[100] ^= 1;
    if (inPlace) {
      Files.write(first, bytes);
    } else {
      Path other = temporary.resolve("other");
      Files.write(other, bytes);
      Files.setLastModifiedTime(other, Files.getLastModifiedTime(first));
      Files.delete(first);
      Files.move(other, first);
    }
    StoreVerifyResult resumed = verify(ALL.resuming());
    assertThat(resumed.skippedBytes()).isPositive();
    assertThat(directlyDamaged(resumed)).containsExactly("packs/" + name(first));
  }

  @Test
  void detectsNewDamageInRemainingPacks() throws IOException {
    interruptVerification();
    Path last = packs().getLast();
    byte[] bytes = Files.readAllBytes(last);
    bytes[100] ^= 1;
    Files.write(last, bytes);
    assertThat(directlyDamaged(verify(ALL.resuming()))).containsExactly("packs/" + name(last));
  }

  @Test
  void reportsEarlierDamageAfterResuming() throws IOException {
    Path first = packs().getFirst();
    byte[] bytes = Files.readAllBytes(first);
    bytes[100] ^= 1;
    Files.write(first, bytes);
    interruptVerification();
    assertThat(directlyDamaged(verify(ALL.resuming()))).hasSize(1);
    assertThat(directlyDamaged(verify(ALL.resuming()))).hasSize(1);
  }

  @Test
  void parallelVerifyMatchesSerialVerify() throws IOException {
    Path first = packs().getFirst();
    byte[] bytes = Files.readAllBytes(first);
    bytes[100] ^= 1;
    Files.write(first, bytes);
    StoreVerifyResult serial = verify(ALL);
    StoreVerifyResult parallel = verify(new VerifyOptions(100, 16));
    assertThat(directlyDamaged(parallel)).containsExactly("packs/" + name(first));
    assertThat(parallel.checkedChunks()).isEqualTo(serial.checkedChunks());
    assertThat(parallel.readFrameBytes()).isEqualTo(serial.readFrameBytes());
  }

  private static String name(Path pack) {
    return pack.getName(pack.getNameCount() - 2) + "/" + pack.getFileName();
  }

  /** The damaged files, excluding those that only depend on a damaged delta base. */
  private static List<String> directlyDamaged(StoreVerifyResult result) {
    return result.damaged().stream()
        .filter(damage -> !damage.what().contains("delta base"))
        .map(StoreVerifyResult.Damage::file)
        .toList();
  }
}
