package io.intarsia.library.spare;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.inventory.Inventory;
import io.intarsia.store.inventory.InventoryEntry;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The states in which a store has offered its settings and essential service files to mirrors.
 * Their changes write no records, so only this shows whether a mirror has one that the store lacks.
 */
public final class MirrorHistory {
  public static final String FILE = StoreFile.MIRROR_HISTORY.names().getFirst();

  private static final int MAX_STATES = 1000;
  private static final Pattern STATE = Pattern.compile("(\\d{1,18})-([0-9a-f]{16})");

  private record State(long number, String digest) {}

  private MirrorHistory() {}

  /** Adds the current state if it is new. The inventory must be up to date. */
  public static void extend(Store store) throws IOException {
    ServiceStore files = ServiceStore.of(store);
    try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
      List<DamagedException> damages = new ArrayList<>();
      StringBuilder entries = new StringBuilder();
      Map<String, InventoryEntry> inventory = files.inventory().entries(damages);
      if (!damages.isEmpty() || inventory.containsValue(InventoryEntry.UNKNOWN)) {
        return; // the state is unknown until a repair
      }
      inventory.forEach((file, entry) -> {
        if (entry.hasDigest() && !file.equals(FILE)) {
          entries.append(file).append(' ').append(entry.digest()).append('\n');
        }
      });
      List<State> states = new ArrayList<>(read(files));
      State last = states.isEmpty() ? new State(0, digest("")) : states.getLast();
      String digest = digest(entries.toString());
      if (!digest.equals(last.digest())) {
        states.add(new State(last.number() + 1, digest));
        files.write(
            FILE,
            states.stream()
                .skip(Math.max(0, states.size() - MAX_STATES))
                .map(state -> "\"" + state.number() + "-" + state.digest() + "\"")
                .collect(Collectors.joining(",", "[", "]")));
      }
    } catch (DamagedException | StoreFullException e) {
      DebugLog.ignored("cannot extend the history of mirrored service files", e);
    }
  }

  /**
   * Whether a mirror is in a state that the store was never in.
   *
   * @param mirror its decrypted files
   * @throws DamagedException if the store has lost its history
   */
  public static boolean isAhead(BlobStore mirror, Store store) throws IOException {
    List<State> theirs;
    try {
      theirs = read(new ServiceStore(mirror, ServiceStore.Copies.READ));
    } catch (DamagedException e) {
      return false; // the update replaces it
    }
    if (theirs.isEmpty()) {
      return false;
    }
    State last = theirs.getLast();
    List<State> own = read(ServiceStore.of(store));
    return own.isEmpty()
        || (last.number() >= own.getFirst().number()
            && !own.contains(last)
            && !last.digest().equals(own.getLast().digest()));
  }

  private static String digest(String entries) {
    return Inventory.digest(entries).substring(0, 16);
  }

  private static List<State> read(ServiceStore files) throws IOException {
    return STATE
        .matcher(Objects.requireNonNullElse(files.read(FILE), ""))
        .results()
        .map(found -> new State(Long.parseLong(found.group(1)), found.group(2)))
        .toList();
  }
}
