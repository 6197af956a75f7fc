package io.intarsia.remote.user;

import io.intarsia.library.service.ServiceFiles;
import io.intarsia.remote.protocol.Wire;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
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

  /** Computes the new record from the current one. */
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
    files.change(name, before -> write(change.apply(read(before))));
    synchronized (this) {
      stamp = -1;
    }
  }

  private T read(@Nullable String json) throws IOException {
    if (json == null) {
      return empty;
    }
    Wire wire =
        new Wire(
            new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)),
            OutputStream.nullOutputStream(),
            ServiceFiles.MAX_BYTES);
    wire.next();
    @SuppressWarnings("unchecked")
    T read = (T) Objects.requireNonNull(wire.value(empty.getClass()));
    return read;
  }

  private String write(T record) throws IOException {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    Wire wire = new Wire(InputStream.nullInputStream(), json, 0);
    wire.send(name, record);
    wire.flush();
    return json.toString(StandardCharsets.UTF_8);
  }
}
