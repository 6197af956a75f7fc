package io.intarsia.cli;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeList;
import io.intarsia.command.terminal.Streams;
import io.intarsia.library.Libraries;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.nbd.Exports;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.NbdServer;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of the AOT training run that mocks QEMU. It serves a disk over NBD for a full and an
 * incremental check-in, and for {@code backup} and the nightly job's worker with the build's mock
 * virsh.
 */
final class TrainingBackup implements Exports {
  private static final int PAGE_BYTES = 4096;

  /** Skips the file system's own structures. */
  private static final int FIRST_CHANGE = 12 << 20;

  private static final int CHANGE_EVERY_BYTES = 256 << 10;

  private final byte[] disk;

  private TrainingBackup(byte[] disk) {
    this.disk = disk;
  }

  /** Backs up a raw image into a new store. */
  static void run(Path store, Path image, Streams streams) throws IOException {
    TrainingBackup vm = new TrainingBackup(Files.readAllBytes(image));
    Path socket = Path.of(Objects.requireNonNull(System.getenv("XDG_CONFIG_HOME")), "socket");
    try (ServerSocketChannel listener = ListenAddress.ofSocket(socket).bind();
        NbdServer _ = NbdServer.start(listener, vm, null, _ -> {});
        LibraryServices library = LocalServices.of(Libraries.create(store, 64 << 10))) {
      NbdAddress address = new NbdAddress(null, 0, socket, "vda", false, null);
      String base = checkIn(library, address, null, null);
      checkIn(library, address, base, vm.change());
      Main.run(new String[] {"--store=" + store, "backup", "trained"}, streams);
      TrainingNight.runWorker(store, streams);
    }
  }

  private GivenMachine.Changes change() {
    RangeList changed = new RangeList();
    for (int at = FIRST_CHANGE; at + PAGE_BYTES <= disk.length; at += CHANGE_EVERY_BYTES) {
      disk[at]++;
      changed.add(at, (long) at + PAGE_BYTES);
    }
    return new GivenMachine.Changes(0, ChangedRanges.of(changed, disk.length));
  }

  private static String checkIn(
      LibraryServices library,
      NbdAddress address,
      @Nullable String base,
      GivenMachine.@Nullable Changes changes)
      throws IOException {
    try (RemoteDisk served = RemoteDisk.openSnapshot(address, null)) {
      GivenMachine machine =
          new GivenMachine(List.of(new GivenMachine.Disk(served, 512, changes)), List.of(), base);
      CheckInRequest request = CheckInRequest.builder("vm").build();
      return library.checkIn(machine, request, Progress.none()).id();
    }
  }

  @Override
  public List<String> names() {
    return List.of();
  }

  @Override
  public ByteSource open(String name) {
    return new MemorySource(name, disk);
  }
}
