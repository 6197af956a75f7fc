package io.intarsia.remote.user;

import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.protocol.JsonText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A record stored as JSON in a service file, cached until the file changes. Safe for concurrent use
 * by threads and processes.
 */
public final class StoredDocument<T extends Record> {
  private final ServiceFiles files;
  private final String name;
  private final T empty;
  private long stamp = -1;
  private T value;

  /**
   * @param name the service file's name
   * @param empty the value until the file exists
   */
  StoredDocument(ServiceFiles files, String name, T empty) {
    this.files = files;
    this.name = name;
    this.empty = empty;
    this.value = empty;
  }

  @FunctionalInterface
  public interface Change<T> {
    T apply(T before) throws IOException;
  }

  public synchronized T get() throws IOException {
    long now = files.stamp(name);
    if (now != stamp) {
      value = read(files.read(name));
      stamp = now;
    }
    return value;
  }

  /** Replaces the record atomically. */
  public void change(Change<T> change) throws IOException {
    files.change(name, before -> JsonText.of(name, change.apply(read(before))));
    synchronized (this) {
      stamp = -1;
    }
  }

  @SuppressWarnings("unchecked")
  private T read(@Nullable String json) throws IOException {
    return json == null ? empty : (T) JsonText.read(name, json, empty.getClass());
  }
}
