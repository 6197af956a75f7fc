package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.nbd.NbdAddress;
import io.intarsia.nbd.RemoteDisk;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Opens an image through {@code qemu-nbd}, which locks it, opens its backing files read-only, and
 * records writes in its persistent bitmaps.
 */
record ServedImage(HostImage image, Path socket) {
  @FunctionalInterface
  interface Work<T> {
    T with(RemoteDisk disk) throws IOException;
  }

  <T> T read(Work<T> work) throws IOException {
    return serve("read", List.of("-r", "-f", image.format(), image.path().toString()), "", work);
  }

  /** Like {@link #read}, but what the backing files hold appears as holes. */
  <T> T readTopLayer(Work<T> work) throws IOException {
    String name =
        "json:{\"driver\":%s,\"backing\":null,\"file\":{\"filename\":%s}}"
            .formatted(quoted(image.format()), quoted(image.path().toString()));
    return serve("read", List.of("-r", name), "", work);
  }

  <T> T write(Work<T> work) throws IOException {
    return serve(
        "write to",
        List.of("--detect-zeroes=on", "-f", image.format(), image.path().toString()),
        "",
        work);
  }

  /** Like {@link #write}, for an encrypted qcow2 image. */
  <T> T writeEncrypted(String key, Work<T> work) throws IOException {
    String name =
        "json:{\"driver\":\"qcow2\",\"encrypt.key-secret\":\"key\",\"file\":{\"filename\":%s}}"
            .formatted(quoted(image.path().toString()));
    String secret = "--object=secret,id=key,file=/dev/stdin";
    return serve("write to", List.of("--detect-zeroes=on", secret, name), key, work);
  }

  private <T> T serve(String verb, List<String> arguments, String input, Work<T> work)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("setpriv", "--pdeathsig", "TERM", "qemu-nbd"));
    // The page cache of a device does not show what other hosts have written.
    words.add(Files.isRegularFile(image.path()) ? "--cache=writeback" : "--cache=none");
    words.addAll(List.of("-t", "-k", socket.toString()));
    words.addAll(arguments);
    Process server = Virsh.start(words);
    T result = null;
    try {
      try (Writer in = server.outputWriter()) {
        in.write(input);
      }
      if (NbdGreeting.await(socket, server::isAlive)) {
        NbdAddress address = new NbdAddress(null, 0, socket, "", false, null);
        try (RemoteDisk disk = RemoteDisk.openSnapshot(address, null)) {
          result = work.with(disk);
        }
      }
    } finally {
      stop(server);
    }
    if (server.isAlive() || server.exitValue() != 0 || result == null) {
      String reason = server.isAlive() ? "qemu-nbd does not exit" : ProgramOutput.errors(server);
      throw new LibraryException("cannot " + verb + " " + image.path() + ": " + reason.strip());
    }
    return result;
  }

  /** Waits even after an interrupt, so that the image is closed cleanly. */
  private static void stop(Process server) {
    server.toHandle().destroy(); // unlike Process.destroy, this leaves the pipes open
    server.onExit().completeOnTimeout(server, Virsh.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    HostProgram.kill(server);
  }

  private static String quoted(String text) {
    return text.chars()
        .mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : "" + (char) c)
        .collect(Collectors.joining("", "\"", "\""));
  }
}
