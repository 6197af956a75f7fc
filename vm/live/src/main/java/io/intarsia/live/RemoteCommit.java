package io.intarsia.live;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.overlay.LayerKeys;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A commit of a live image that another process has open, and may write to meanwhile. */
record RemoteCommit(
    LibraryServices library,
    LiveDirectory directory,
    LiveRecord live,
    SocketChannel channel,
    LayerStack disk)
    implements SealedImage {
  /** Asks the owner to seal the live image, and opens the sealed layers. */
  static RemoteCommit begin(
      LibraryServices library, LiveDirectory directory, String name, Owner owner)
      throws IOException {
    SocketChannel channel = connect(name, owner);
    try {
      int nextLayer = Integer.parseInt(ask(channel, CommitSocket.SEAL));
      LiveRecord live = library.liveRecords().find(name); // no other commit changes it now
      LayerKeys keys = OpenImage.keys(library, live);
      ByteSource base = OpenImage.base(library, live);
      LayerStack disk =
          LayeredDisk.openSealed(directory.layers(live), live.firstLayer(), nextLayer, base, keys);
      return new RemoteCommit(library, directory, live, channel, disk);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static SocketChannel connect(String name, Owner owner) throws IOException {
    try {
      return SocketChannel.open(UnixDomainSocketAddress.of(owner.socket()));
    } catch (IOException e) {
      throw new LibraryException(
          "the live image '" + name + "' is open in " + owner + ", which is not responding", e);
    }
  }

  /**
   * Asks an owner that opened the live image during the commit to rebase. If it ends without a
   * reply, the next commit includes these writes again.
   */
  static void rebase(Owner owner, String name, ImageReference version, int nextLayer)
      throws IOException {
    try (SocketChannel channel = connect(name, owner)) {
      DataOutputStream out = new DataOutputStream(Channels.newOutputStream(channel));
      out.writeUTF(CommitSocket.REBASE);
      out.writeUTF(version.toString());
      ask(channel, Integer.toString(nextLayer));
    } catch (EOFException e) {
      // nothing is lost
    }
  }

  /** Asks the owner for an automatic commit, and returns the live images that it covers. */
  static List<String> snapshot(Owner owner, String name) throws IOException {
    return List.of(askForSnapshot(owner, name, CommitSocket.SNAPSHOT).split(" ", -1));
  }

  /** Fails like {@link #snapshot} if the owner cannot take one, but changes nothing. */
  static void requireSnapshots(Owner owner, String name) throws IOException {
    askForSnapshot(owner, name, CommitSocket.CAN_SNAPSHOT);
  }

  private static String askForSnapshot(Owner owner, String name, String request)
      throws IOException {
    try (SocketChannel channel = connect(name, owner)) {
      return ask(channel, request);
    } catch (EOFException e) {
      throw new LibraryException(
          owner
              + " takes no snapshots; if it has been running since before an upgrade, restart it (see"
              + " \"Live images in mirrors\" in docs/guides/upgrading.md)",
          e);
    }
  }

  private static String ask(SocketChannel channel, String request) throws IOException {
    new DataOutputStream(Channels.newOutputStream(channel)).writeUTF(request);
    String answer = new DataInputStream(Channels.newInputStream(channel)).readUTF();
    if (answer.startsWith(CommitSocket.FAILED)) {
      throw new LibraryException(answer.substring(CommitSocket.FAILED.length()));
    }
    return answer;
  }

  @Override
  public void rebase(ImageReference version) throws IOException {
    try {
      ask(channel, version.toString());
    } catch (LibraryException e) {
      throw e;
    } catch (IOException e) {
      // the owner ended meanwhile: the next process to open the live image drops the layers
      try (LiveLock _ = LiveLock.take(directory.of(live), live.name())) {
        LiveRecord now = library.liveRecords().find(live.name());
        if (now.id() == live.id() && now.firstLayer() <= disk.nextLayer()) {
          library.liveRecords().rebase(live, version, disk.nextLayer());
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      disk.close();
    }
  }
}
