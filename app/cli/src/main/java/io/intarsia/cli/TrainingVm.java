package io.intarsia.cli;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.view.Digester;
import io.intarsia.live.LiveImages;
import io.intarsia.nbd.BootedExports;
import io.intarsia.nbd.ClientRecords;
import io.intarsia.nbd.Exports;
import io.intarsia.nbd.LibraryExports;
import io.intarsia.nbd.ListenAddress;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.NbdServer;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The part of the AOT training run in which a mock VM reads and writes a live image over NBD. */
final class TrainingVm {
  private static final int BLOCK_BYTES = 4096;
  private static final int READS = 6000;
  private static final int WRITES = 300;

  /** A prime, so that the reads visit the whole disk. */
  private static final long STRIDE_BLOCKS = 1009;

  private TrainingVm() {}

  static void run(Path store, String liveImage) throws IOException {
    Path socket = Path.of(Objects.requireNonNull(System.getenv("XDG_CONFIG_HOME")), "vm");
    NbdAddress address = new NbdAddress(null, 0, socket, "live/" + liveImage, false, null);
    try (LocalServices library = LocalServices.of(Libraries.open(store));
        LiveImages live = new LiveImages(library);
        BootedExports exports =
            new BootedExports(
                new LibraryExports(library, live, List.of(), false, Exports.Admission.ONE_WRITER),
                library.boots(),
                live);
        ServerSocketChannel listener = ListenAddress.ofSocket(socket).bind();
        NbdServer _ =
            NbdServer.start(
                listener,
                exports,
                new ClientRecords(socket.resolveSibling("clients"), _ -> {}),
                null,
                _ -> {});
        // Without a query of the block status, which would make these the reads of a copy.
        RemoteDisk disk = RemoteDisk.openChanged(address, new RangeList(), () -> {})) {
      ByteSource uncached = disk.direct(() -> 0);
      byte[] block = new byte[BLOCK_BYTES];
      for (int i = 0; i < READS; i++) {
        long offset = i * STRIDE_BLOCKS % (disk.size() / BLOCK_BYTES) * BLOCK_BYTES;
        uncached.read(offset, block, 0, BLOCK_BYTES);
      }
      // Writing the same bytes leaves the image as it is for the commands that follow.
      for (int i = 0; i < WRITES; i++) {
        disk.write((long) i * BLOCK_BYTES, uncached.read((long) i * BLOCK_BYTES, BLOCK_BYTES));
        if (i % 10 == 0) {
          disk.flush();
        }
      }
      try (RemoteDisk copied = RemoteDisk.open(address)) {
        Digester.sha256(copied, Progress.none());
      }
    }
  }
}
