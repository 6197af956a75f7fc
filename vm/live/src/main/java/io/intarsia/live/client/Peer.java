package io.intarsia.live.client;

import io.intarsia.bytes.linux.SocketPeers;
import io.intarsia.library.backup.JobProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tells a client that reconnects from a new one, which the NBD protocol cannot do.
 *
 * @param server the address that the client connected to
 * @param host its IP address, or for a local client the boot ID
 * @param process a {@link JobProcess} identity; empty if unknown, so that such clients of one host
 *     count as one
 */
public record Peer(String server, String host, String process) {
  private static final String LOCAL = "boot ";

  public static Peer of(SocketChannel channel) throws IOException {
    long pid = SocketPeers.pid(channel);
    String host =
        channel.getRemoteAddress() instanceof InetSocketAddress remote
                && !remote.getAddress().isLoopbackAddress()
            ? remote.getAddress().getHostAddress()
            : thisHost();
    return new Peer(server(channel), host, pid == 0 ? "" : JobProcess.of(pid));
  }

  /** A process on this host that is connected to a Unix socket. */
  public static Peer ofLocal(Path socket, long pid) throws IOException {
    return new Peer(server(socket), thisHost(), JobProcess.of(pid));
  }

  private static String server(SocketChannel channel) throws IOException {
    if (channel.getLocalAddress() instanceof InetSocketAddress inet) {
      return inet.getAddress().getHostAddress() + ":" + inet.getPort();
    }
    return server(((UnixDomainSocketAddress) channel.getLocalAddress()).getPath());
  }

  private static String server(Path socket) throws IOException {
    return (socket.isAbsolute() && Files.exists(socket) ? socket.toRealPath() : socket)
        .toUri()
        .getRawPath();
  }

  private static String thisHost() {
    try {
      return LOCAL + JobProcess.bootId();
    } catch (IOException e) {
      return "localhost"; // a service may have no /proc/sys
    }
  }

  /** What identifies its records. */
  public String lines() {
    return server + "\n" + host + "\n" + process + "\n";
  }

  /** As in {@code process 4711}. */
  public String description() {
    String[] words = process.split(" ", -1);
    if (words.length > 2) {
      return "process " + words[2];
    }
    return isLocal() ? "a local NBD client" : "an NBD client at " + host;
  }

  public boolean isLocal() {
    return host.startsWith(LOCAL);
  }

  /** Whether it is certain never to reconnect. */
  public boolean hasEnded() throws IOException {
    return isLocal() && (!host.equals(LOCAL + JobProcess.bootId()) || JobProcess.hasEnded(process));
  }
}
