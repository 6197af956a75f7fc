package io.intarsia.store.crypt;

import io.intarsia.store.blob.BlobStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Maps blobs to files. A re-encrypted blob gets a new file named after its key epoch, such as
 * {@code x.2.pack} for {@code x.pack}. Thread-safe.
 */
final class SealedFiles {
  private final BlobStore raw;
  private final IntSupplier currentEpoch;

  /** The files of re-encrypted blobs seen in listings so far. */
  private final Map<String, String> renamed = new ConcurrentHashMap<>();

  SealedFiles(BlobStore raw, IntSupplier currentEpoch) {
    this.raw = raw;
    this.currentEpoch = currentEpoch;
  }

  @FunctionalInterface
  interface Action<T> {
    /**
     * @throws NoSuchFileException if the file is gone
     */
    T run(String file) throws IOException;
  }

  /** Runs an action on a blob's file, even if the blob is re-encrypted concurrently. */
  <T> T with(String key, Action<T> action) throws IOException {
    String file = renamed.getOrDefault(key, key);
    while (true) {
      try {
        return action.run(file);
      } catch (NoSuchFileException e) {
        String now = isRenamedOnRewrite(key) ? find(key, file) : file;
        if (now.equals(file)) {
          throw e;
        }
        file = now;
      }
    }
  }

  /** Tries the names of the known epochs before it lists a directory that grows with the store. */
  private String find(String key, String missing) throws IOException {
    for (int epoch = currentEpoch.getAsInt(); epoch > Math.max(1, epoch(missing)); epoch--) {
      String file = file(key, epoch);
      if (raw.exists(file)) {
        renamed.put(key, file);
        return file;
      }
    }
    return newest(key);
  }

  /** Whether re-encryption gives this blob a new file name. */
  static boolean isRenamedOnRewrite(String key) {
    return key.startsWith("packs/") || key.startsWith("index/");
  }

  boolean wasListedAsRenamed(String key) {
    return renamed.containsKey(key);
  }

  /** The file under the newest key. */
  String newest(String key) throws IOException {
    renamed.remove(key);
    list(folder(key));
    return renamed.getOrDefault(key, key);
  }

  List<String> list(String folder) throws IOException {
    Map<String, Integer> epochs = new TreeMap<>();
    for (String file : raw.list(folder)) {
      int epoch = epoch(file);
      String key = key(file);
      if (epochs.merge(key, epoch, Math::max) == epoch && epoch > 0) {
        renamed.put(key, file);
      }
    }
    return new ArrayList<>(epochs.keySet());
  }

  /** All files of a blob: one, or two while it is being re-encrypted. */
  List<String> all(String key) throws IOException {
    return raw.list(folder(key)).stream().filter(file -> key(file).equals(key)).toList();
  }

  /** The file name of a blob after re-encryption with the key of this epoch. */
  static String file(String key, int epoch) {
    int dot = key.lastIndexOf('.');
    return key.substring(0, dot) + "." + epoch + key.substring(dot);
  }

  static String folder(String key) {
    return key.substring(0, key.lastIndexOf('/') + 1);
  }

  static String key(String file) {
    int epoch = epoch(file);
    return epoch == 0 ? file : file.replace("." + epoch + ".", ".");
  }

  /** The epoch in the name of a file; 0 if there is none. */
  static int epoch(String file) {
    int end = file.lastIndexOf('.');
    int start = file.lastIndexOf('.', end - 1);
    if (!isRenamedOnRewrite(file) || start < 0 || end - start > 5) {
      return 0;
    }
    String digits = file.substring(start + 1, end);
    boolean isEpoch = digits.matches("[1-9][0-9]*");
    return isEpoch ? Integer.parseInt(digits) : 0;
  }
}
