package io.intarsia.store;

import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.insert.Workers;
import java.io.IOException;
import java.nio.file.Path;

/** Stores that run their background work on the calling thread. */
public final class SerialStores {
  private SerialStores() {}

  public static Store create(Path directory, StoreOptions options) throws IOException {
    return Store.create(new SerialLocation(directory), options);
  }

  public static Store.Encrypted createEncrypted(Path directory, StoreOptions options, Secret first)
      throws IOException {
    return Store.createEncrypted(new SerialLocation(directory), options, first);
  }

  public static Store open(Path directory, Access access, StoreKeys keys) throws IOException {
    return Store.open(new SerialLocation(directory), access, keys);
  }

  private static final class SerialLocation extends ForwardingLocation {
    SerialLocation(Path directory) {
      super(StoreBackend.of(directory));
    }

    @Override
    public Workers workers() {
      return new Workers(Runnable::run, Runnable::run);
    }
  }
}
