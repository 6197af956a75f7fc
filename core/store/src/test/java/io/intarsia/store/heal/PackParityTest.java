package io.intarsia.store.heal;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.heal.PackParity.Outcome;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parity of packs, and the damage that it repairs. */
@Tag("slow")
class PackParityTest {
  private static final String PACK = "packs/00/1.pack";
  private static final String HEAL = "heal/00/1.heal";
  private static final long MAX_PACK_LENGTH = 68 << 20;

  private final MemoryBlobs raw = new MemoryBlobs();

  private void write(byte[] pack, long maxPackLength) throws IOException {
    ParityBlobs blobs = new ParityBlobs(raw, maxPackLength, Runnable::run);
    try (BlobWriter writer = blobs.create(PACK)) {
      int first = pack.length / 3;
      writer.write(pack, 0, first);
      writer.write(pack, first, pack.length - first);
      writer.commit();
    }
  }

  private byte[] stored(String key) throws IOException {
    return Blobs.readAll(raw, key, Integer.MAX_VALUE);
  }

  private void replace(String key, byte[] bytes) throws IOException {
    raw.delete(key);
    Blobs.write(raw, key, bytes);
  }

  /** The expected hashes come from an independent implementation in Python. */
  @ParameterizedTest
  @CsvSource({
    "3000, 22507b722abb10bfec4c771f31ff0032583c6130a666c20e5c87ac6466dc3cf4",
    "20000, ece87f1886cf525cb8080437cb38b66538600418996fe2052b87cffb8727a8fe",
    "500000, 695412b8adab1de370ef16d567a8bbdd445192935ea7d3a05a20e37f92229390",
    "5000000, aa62c510229c93c49718a2338aa541f8ea2f7e60faacf0347188277ced942ebf",
    "68000000, c7d8728783bfab4b70075ed310c8bc44facf78b0ecdb3334484b8ff61c4e62c8",
  })
  void parityMatchesSpecification(int length, String sha256) throws Exception {
    byte[] pack = new byte[length + 8];
    SplittableRandom random = new SplittableRandom(1);
    for (int at = 0; at < length; at += 8) {
      LittleEndian.put64(pack, at, random.nextLong());
    }
    write(Arrays.copyOf(pack, length), MAX_PACK_LENGTH);
    byte[] file = stored(HEAL);
    int parities = file[11];
    int stripes = LittleEndian.i32(file, 28);
    int table = 4 * (Math.ceilDiv(length, 4096) + parities * stripes);
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    digest.update(file, 64 + table, parities * stripes * 4096);
    assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(sha256);
    assertThat(file).hasSize(2 * (64 + table) + parities * stripes * 4096);
  }

  @Test
  void healsEightLostBlocksPerStripeButNotNine() throws Exception {
    long seed = Long.getLong("intarsia.seed", 0);
    int runs = Boolean.getBoolean("intarsia.long") ? 10_000 : 150;
    for (long run = seed; run < seed + runs; run++) {
      try {
        damageAndHeal(new Random(run));
      } catch (IOException | RuntimeException | AssertionError e) {
        throw new AssertionError("-Dintarsia.seed=" + run, e);
      }
    }
  }

  private void damageAndHeal(Random random) throws IOException {
    raw.delete(PACK);
    byte[] pack = new byte[1 + random.nextInt(1 << (10 + random.nextInt(13)))];
    random.nextBytes(pack);
    write(pack, 1 + random.nextInt(5 << 20));
    byte[] damaged = pack.clone();
    byte[] parityFile = stored(HEAL);
    StripeLayout layout;
    try (ParityFile file = ParityFile.open(raw, HEAL)) {
      layout = file.layout();
    }
    int unrecoverableStripe = random.nextInt(4) == 0 ? random.nextInt(layout.stripes()) : -1;
    boolean changed = false;
    for (int stripe = 0; stripe < layout.stripes(); stripe++) {
      List<Integer> lost = new ArrayList<>();
      for (int block = 0; block < layout.blocks(); block++) {
        if (layout.stripe(block) == stripe) {
          lost.add(block);
        }
      }
      int blocks = lost.size();
      for (int i = 0; i < layout.parities(); i++) {
        lost.add(-1 - i);
      }
      Collections.shuffle(lost, random);
      if (stripe == unrecoverableStripe) {
        lost.sort(Comparator.reverseOrder()); // blocks of the pack first
      }
      int losses =
          stripe == unrecoverableStripe
              ? layout.parities() + 1
              : random.nextInt(layout.parities() + 1);
      for (int block : lost.subList(0, Math.min(losses, blocks + layout.parities()))) {
        if (block < 0) {
          int parityAt = 64 + 4 * (layout.blocks() + layout.parities() * layout.stripes());
          parityFile[parityAt + ((-1 - block) * layout.stripes() + stripe) * 4096 + 17] ^= 1;
        } else {
          int length = Math.min(4096, pack.length - block * 4096);
          damaged[block * 4096 + random.nextInt(length)] ^= 9;
          changed = true;
        }
      }
    }
    replace(PACK, damaged);
    replace(HEAL, parityFile);
    assertThat(PackParity.heal(raw, PACK, true))
        .isEqualTo(
            unrecoverableStripe >= 0 ? Outcome.DAMAGED : changed ? Outcome.HEALED : Outcome.INTACT);
    byte[] healed = stored(PACK);
    for (int i = 0; i < pack.length; i++) {
      byte expected = layout.stripe(i / 4096) == unrecoverableStripe ? damaged[i] : pack[i];
      if (healed[i] != expected) {
        throw new AssertionError("wrong at byte " + i);
      }
    }
  }

  @Test
  void healsTruncatedAndExtendedPacks() throws Exception {
    byte[] pack = new byte[5_000_000];
    new Random(3).nextBytes(pack);
    write(pack, MAX_PACK_LENGTH);
    for (int length : new int[] {pack.length - 150_000, pack.length + 5000}) {
      replace(PACK, Arrays.copyOf(pack, length));
      assertThat(PackParity.heal(raw, PACK, false)).isEqualTo(Outcome.HEALED);
      assertThat(PackParity.heal(raw, PACK, true)).isEqualTo(Outcome.HEALED);
      assertThat(stored(PACK)).isEqualTo(pack);
    }
  }

  @Test
  void healsWithEitherCopyOfHeaderAndTable() throws Exception {
    byte[] pack = new byte[300_000];
    new Random(4).nextBytes(pack);
    write(pack, MAX_PACK_LENGTH);
    byte[] file = stored(HEAL);
    byte[] damagedPack = pack.clone();
    Arrays.fill(damagedPack, 0, 9000, (byte) 0);
    for (int at : new int[] {0, 20, 70, file.length - 70, file.length - 1}) {
      byte[] damaged = file.clone();
      damaged[at] ^= 1;
      replace(HEAL, damaged);
      replace(PACK, damagedPack);
      assertThat(PackParity.heal(raw, PACK, true)).isEqualTo(Outcome.HEALED);
      assertThat(stored(PACK)).isEqualTo(pack);
      assertThat(stored(HEAL)).hasSizeGreaterThan(30_000);
      try (ParityFile again = ParityFile.open(raw, HEAL)) {
        assertThat(again.isIntact()).isTrue();
      }
    }
  }

  @Test
  void packsLongerThanExpectedGetParityToo() throws Exception {
    byte[] pack = new byte[3_000_000];
    new Random(5).nextBytes(pack);
    write(pack, 1000);
    pack[77] ^= 1;
    replace(PACK, pack);
    try (Blob healed =
        Objects.requireNonNull(new ParityBlobs(raw, 0, Runnable::run).openHealed(PACK))) {
      byte[] bytes = new byte[1];
      healed.read(77, bytes, 0, 1);
      assertThat(bytes[0]).isEqualTo((byte) (pack[77] ^ 1));
    }
  }
}
