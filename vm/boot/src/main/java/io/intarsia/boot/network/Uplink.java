package io.intarsia.boot.network;

import io.intarsia.bytes.linux.TapDevice;
import io.intarsia.bytes.process.Programs;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Connects a tap device to the user-mode network of a QEMU that has no machine. QEMU starts only
 * when the network is used.
 */
record Uplink(TapDevice tap, Firewall firewall, String qemu, String netdev, Background background) {
  private static final int POLL_MILLIS = 200;

  /** Frames enter on standard input, and leave on standard output. The hub only acts as a peer. */
  private static final String OPTIONS =
      "-machine none -nodefaults -no-user-config -display none"
          + " -sandbox on,obsolete=deny,elevateprivileges=deny,spawn=deny"
          + " -netdev hubport,id=peer,hubid=0,netdev=net"
          + " -chardev stdio,id=in,signal=off -chardev file,id=out,path=/dev/stdout"
          + " -object filter-redirector,id=from-tap,netdev=net,queue=rx,indev=in"
          + " -object filter-redirector,id=to-tap,netdev=net,queue=tx,outdev=out";

  /** Runs until the network is closed, and then closes the device. QEMU dies with this thread. */
  void run(Consumer<String> notes) throws IOException {
    try (tap) {
      try {
        forward();
      } catch (IOException e) {
        if (!background.isClosed()) {
          notes.accept(
              "the image's programs have no network, because %s has failed; run 'intarsia doctor'"
                  .formatted(qemu));
        }
        while (!background.isClosed()) {
          tap.read(POLL_MILLIS); // commands can still enter the namespace
        }
        throw e;
      }
    }
  }

  private void forward() throws IOException {
    Process process = null;
    List<byte[]> permitted = new ArrayList<>();
    while (!background.isClosed()) {
      byte[] frame = tap.read(POLL_MILLIS);
      if (frame == null || isAnnouncement(frame)) {
        continue;
      }
      firewall.filter(frame, permitted::add, tap::write);
      if (!permitted.isEmpty()) {
        process = process == null ? start() : process;
        Frames.write(process.getOutputStream(), permitted.removeFirst());
      }
    }
  }

  /** IPv6 multicast other than neighbor solicitations, which the kernel sends unprompted. */
  private static boolean isAnnouncement(byte[] frame) {
    return frame.length > 2 && frame[0] == 0x33 && frame[1] == 0x33 && frame[2] != (byte) 0xff;
  }

  private Process start() throws IOException {
    List<String> command = new ArrayList<>(List.of("setsid", "setpriv", "--pdeathsig", "KILL"));
    command.addAll(List.of(qemu, "-netdev", netdev));
    command.addAll(List.of(OPTIONS.split(" ", -1)));
    Process process = Programs.start(new ProcessBuilder(command).redirectError(Redirect.DISCARD));
    background.own(() -> {
      process.toHandle().destroyForcibly();
      process.onExit().join();
    });
    Background.start(() -> Frames.readAll(process.getInputStream(), tap::write));
    return process;
  }
}
