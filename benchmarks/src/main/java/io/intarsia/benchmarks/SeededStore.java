package io.intarsia.benchmarks;

import io.intarsia.bytes.file.FileSource;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A new store whose clock can be set, so that it can be given a history. */
final class SeededStore implements AutoCloseable {
  private final Library library;
  private volatile Instant now = Instant.now();

  SeededStore(Path directory) throws IOException {
    StoreBackend real = StoreBackend.of(Files.createDirectories(directory));
    Coordination clock = replace(Coordination.class, real.coordination(), "now", () -> now);
    library =
        Libraries.create(
            replace(StoreBackend.class, real, "coordination", () -> clock),
            StoreOptions.ofChunkSize(64 << 10));
  }

  Library library() {
    return library;
  }

  void setTime(Instant time) {
    now = time;
  }

  void checkIn(Path disk, String name, @Nullable ImageReference base, @Nullable String message)
      throws IOException {
    library.checkIn(request(disk, name, base, message), Progress.none());
  }

  /** Adds a version as {@code backup} does, but does not report it. */
  CheckInResult backUp(Path disk, String vm, String uuid, @Nullable ImageReference base)
      throws IOException {
    List<Attachment> files =
        List.of(
            attachment("domain.xml", domain(vm, uuid)),
            attachment("backup.xml", "<backup><disk target='vda'/></backup>"));
    try (FileSource bytes = FileSource.open(disk)) {
      return library.checkIn(
          new GivenMachine(List.of(new GivenMachine.Disk(bytes, 512, null)), files, null),
          request(
              null,
              vm,
              base,
              new BackupDescription(vm, BackupDescription.Consistency.FROZEN, false, "").message()),
          Progress.none());
    }
  }

  private static String domain(String vm, String uuid) {
    return """
    <domain type='kvm'><name>%s</name><uuid>%s</uuid><memory unit='MiB'>256</memory>
    <os><type>hvm</type></os><devices><disk type='file' device='disk'><driver name='qemu' type='qcow2'/>
    <source file='/var/lib/libvirt/images/%1$s.qcow2'/><target dev='vda' bus='virtio'/></disk></devices></domain>
    """
        .formatted(vm, uuid);
  }

  private static Attachment attachment(String name, String text) {
    return new Attachment(name, text.getBytes(StandardCharsets.UTF_8));
  }

  private static CheckInRequest request(
      @Nullable Path disk, String name, @Nullable ImageReference base, @Nullable String message) {
    return CheckInRequest.builder(name).file(disk).derivedFrom(base).message(message).build();
  }

  /** An object that differs from the real one in the result of one method. */
  static <T> T replace(Class<T> type, T real, String name, Supplier<Object> result) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                return method.getName().equals(name)
                    ? result.get()
                    : method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  @Override
  public void close() throws IOException {
    library.close();
  }
}
