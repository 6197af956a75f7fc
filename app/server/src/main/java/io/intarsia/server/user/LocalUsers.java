package io.intarsia.server.user;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates local users by the peer credentials of a Unix socket. Groups come from the system's
 * name service, so directories such as LDAP work. Thread-safe.
 */
public final class LocalUsers implements Users {
  private static final long CACHE_TTL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_CACHED = 1000;
  private static final Duration LOOK_UP_TIMEOUT = Duration.ofSeconds(10);

  /** The headers of proxies, and those of browsers, which cannot open a Unix socket themselves. */
  private static final Pattern FORWARDING_HEADER =
      Pattern.compile("forwarded|via|x-forwarded-.*|x-real-ip|origin|sec-fetch-.*");

  private final Set<String> administrators;
  private final RecentlyUsed<String, CacheEntry> known = new RecentlyUsed<>(MAX_CACHED);

  private record CacheEntry(Set<String> groups, long since) {}

  /**
   * @param administrators user names, and {@code @NAME} for all members of a group
   */
  public LocalUsers(Set<String> administrators) {
    this.administrators = Set.copyOf(administrators);
  }

  @Override
  public @Nullable Principal of(Request request) throws IOException {
    return request.getConnectionMetaData().getConnection().getEndPoint().getTransport()
                instanceof SocketChannel connection
            && connection.getRemoteAddress() instanceof UnixDomainSocketAddress
            && !isForwarded(request)
        ? user(connection.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName())
        : null;
  }

  /**
   * Whether the peer only relays the request, so that its identity is not the sender's. An
   * unconfigured nginx adds no header, but speaks HTTP/1.0.
   */
  private static boolean isForwarded(Request request) {
    return request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_0
        || request.getHeaders().stream()
            .anyMatch(field -> FORWARDING_HEADER.matcher(field.getLowerCaseName()).matches());
  }

  /** Looks up a user by name, or by UID if it has no name. */
  Principal user(String name) throws IOException {
    Set<String> groups = groups(name);
    boolean administrator =
        administrators.contains(name)
            || groups.stream().anyMatch(group -> administrators.contains("@" + group));
    return new Principal(name, groups, administrator);
  }

  private Set<String> groups(String name) throws IOException {
    CacheEntry before = known.known(name);
    if (before != null && System.nanoTime() - before.since < CACHE_TTL_NANOS) {
      return before.groups;
    }
    Set<String> groups = lookUp(name);
    known.put(name, new CacheEntry(groups, System.nanoTime()));
    return groups;
  }

  /**
   * Returns no groups for a user unknown to the system, such as one in a container. Names are
   * NUL-terminated, because Active Directory groups contain spaces.
   */
  private static Set<String> lookUp(String name) throws IOException {
    Process id = Programs.start(new ProcessBuilder("id", "-Gnz", "--", name));
    try {
      return names(HostProgram.await(id, "", LOOK_UP_TIMEOUT).output());
    } catch (TimeoutException e) {
      throw new IOException("cannot look up the groups of " + name, e);
    }
  }

  /** Parses the output of {@code id}, which may list a group twice. */
  static Set<String> names(String listed) {
    Set<String> names = new TreeSet<>(List.of(listed.split("\0")));
    names.remove("");
    return names;
  }
}
