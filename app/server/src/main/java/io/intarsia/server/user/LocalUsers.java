package io.intarsia.server.user;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * The users of this machine. The kernel names the one at the other end of a Unix socket, and the
 * system's own look-up the groups, so that directories such as LDAP count too. Thread-safe.
 */
public final class LocalUsers implements Users {
  private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MOST_REMEMBERED = 1000;
  private static final int MOST_BYTES = 1 << 20;
  private static final long LOOK_UP_SECONDS = 10;

  private final Set<String> administrators;
  private final RecentlyUsed<String, Known> known = new RecentlyUsed<>(MOST_REMEMBERED);

  private record Known(Set<String> groups, long since) {}

  /**
   * @param administrators names of users, and {@code @NAME} for all of a group
   */
  public LocalUsers(Set<String> administrators) {
    this.administrators = Set.copyOf(administrators);
  }

  @Override
  public @Nullable Principal of(Request request) throws IOException {
    return request.getConnectionMetaData().getConnection().getEndPoint().getTransport()
                instanceof SocketChannel connection
            && connection.getRemoteAddress() instanceof UnixDomainSocketAddress
        ? user(connection.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName())
        : null;
  }

  /** A user by name, or by number where there is no name. */
  Principal user(String name) throws IOException {
    Set<String> groups = groups(name);
    boolean administrator =
        administrators.contains(name)
            || groups.stream().anyMatch(group -> administrators.contains("@" + group));
    return new Principal(name, groups, administrator);
  }

  private Set<String> groups(String name) throws IOException {
    Known before = known.known(name);
    if (before != null && System.nanoTime() - before.since < FRESH_NANOS) {
      return before.groups;
    }
    Set<String> groups = lookUp(name);
    known.put(name, new Known(groups, System.nanoTime()));
    return groups;
  }

  /**
   * None where the system does not know the user, such as one of a container. Names may have
   * spaces, as those of Active Directory do, so that each ends with a zero byte here.
   */
  private static Set<String> lookUp(String name) throws IOException {
    Process id =
        new ProcessBuilder("id", "-Gnz", "--", name)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (InputStream out = id.getInputStream()) {
      id.getOutputStream().close();
      // what it says fits into the pipe: first comes the wait, which has an end
      if (!id.waitFor(LOOK_UP_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("cannot look up the groups of " + name);
      }
      return names(new String(out.readNBytes(MOST_BYTES), StandardCharsets.UTF_8));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while looking up the groups of " + name, e);
    } finally {
      id.destroyForcibly();
    }
  }

  /** Reads what {@code id} lists, which may name a group twice. */
  static Set<String> names(String listed) {
    Set<String> names = new TreeSet<>(List.of(listed.split("\0")));
    names.remove("");
    return names;
  }
}
