package io.intarsia.acceptance;

import io.intarsia.interop.Tool;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/** A key with a copy of the store as it is now, and what the two decrypt of the store later. */
final class LeakedKey {
  private final Path store;
  private final Path copy;
  private final KeySource key;
  private final KeyRing keys;

  LeakedKey(Path store, Path keyFile, Path copy) throws IOException {
    this.store = store;
    this.copy = copy;
    Tool.upTo(1, "cp", "-a", store, copy); // temporary files may vanish meanwhile
    Secret secret = Secret.of(Files.readAllBytes(keyFile));
    this.key = () -> secret;
    this.keys = (KeyRing) StoreKeys.open(StoreBackend.of(copy), key);
  }

  /** The sealed files that it opens, and the catalogs under its data keys. */
  List<String> readableFiles() throws IOException {
    BlobStore blobs = keys.blobs(StoreBackend.of(store).blobs());
    List<String> readable = new ArrayList<>();
    for (Path file : files(store)) {
      String name = store.relativize(file).toString();
      try (Blob blob = blobs.open(name)) {
        blob.read(0, new byte[1], 0, (int) Math.min(1, blob.size()));
        readable.add(name);
      } catch (KeyException | StoreException | NoSuchFileException e) {
        // under a newer key, not a sealed file, or gone
      }
    }
    for (int epoch = 1; epoch <= keys.epoch(); epoch++) {
      String catalog = epoch == 1 ? "catalog.db" : "catalog-" + epoch + ".db";
      Stream.of(catalog, catalog + "-wal")
          .filter(name -> Files.exists(store.resolve(name)))
          .forEach(readable::add);
    }
    return readable;
  }

  /**
   * The highest number of a {@link WritingGuest}'s write that it decrypts in any layer; 0 for none.
   * Follows the overlay's specification, since the program would refuse unrecorded layers anyway.
   */
  long lastReadableWrite(String liveImage) throws IOException, GeneralSecurityException {
    try (LocalServices library = LocalServices.of(Libraries.open(copy, key))) {
      LiveRecord live = library.liveRecords().find(liveImage);
      List<byte[]> layerKeys = layerKeys(library.liveRecords().key(live));
      long last = 0;
      for (Path file : files(store.resolve("live/" + live.id()))) {
        if (file.endsWith("data-0")) {
          byte[] data = Files.readAllBytes(file);
          for (byte[] layerKey : layerKeys) {
            last = Math.max(last, lastWrite(data, layerKey));
          }
        }
      }
      return last;
    }
  }

  private List<byte[]> layerKeys(byte[] overlayKey) throws IOException {
    List<byte[]> all = new ArrayList<>(List.of(overlayKey));
    for (int epoch = 1; epoch <= keys.epoch(); epoch++) {
      ByteBuffer both = ByteBuffer.allocate(64);
      both.put(keys.derive(epoch, overlayKey, "intarsia 1 layer data"));
      all.add(both.put(keys.derive(epoch, overlayKey, "intarsia 1 layer tweak")).array());
    }
    return all;
  }

  /** Decrypts the first 16 bytes of each block, with AES-XTS. */
  @SuppressWarnings("InsecureCryptoUsage")
  private static long lastWrite(byte[] data, byte[] key) throws GeneralSecurityException {
    Cipher decryptor = Cipher.getInstance("AES/ECB/NoPadding");
    decryptor.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, 0, 32, "AES"));
    Cipher tweaker = Cipher.getInstance("AES/ECB/NoPadding");
    tweaker.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 32, 32, "AES"));
    long last = 0;
    for (int at = 0; at < data.length; at += WritingGuest.BLOCK) {
      ByteBuffer number = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
      byte[] tweak = tweaker.doFinal(number.putLong(at / WritingGuest.BLOCK).array());
      byte[] masked = xor(Arrays.copyOfRange(data, at, at + 16), tweak);
      ByteBuffer plain = ByteBuffer.wrap(xor(decryptor.doFinal(masked), tweak));
      if (plain.getLong() == WritingGuest.MARK) {
        last = Math.max(last, plain.getLong());
      }
    }
    return last;
  }

  private static byte[] xor(byte[] bytes, byte[] mask) {
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] ^= mask[i];
    }
    return bytes;
  }

  /** Unlike {@link Files#walk}, this tolerates files that vanish. */
  private static List<Path> files(Path directory) {
    List<Path> files = new ArrayList<>();
    for (File each : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
      files.addAll(each.isFile() ? List.of(each.toPath()) : files(each.toPath()));
    }
    return files;
  }
}
