package io.intarsia.remote.protocol;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.transfer.Offer;
import io.intarsia.packages.InstalledSoftware;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which clients and servers work together. A client speaks only {@link #VERSION}, and a
 * server also the version before it. The version is in a call's path, so that a server never runs a
 * call that it might misread.
 */
public final class Compatibility {
  /** Raise it when a server of the last release could misread a call. */
  public static final int VERSION = 2;

  /** The start of every call's path. */
  public static final String PREFIX = "/library/";

  /** Version 1, which release 0.8.0 speaks, has no number in its paths. */
  private static final Pattern PATH = Pattern.compile(PREFIX + "(?:v([1-9][0-9]{0,5})/)?(.*)");

  /** Clients of version 1 require this header in responses, and send it since 0.3.0. */
  public static final String WORKING_HEADER = "Intarsia-Working";

  /** Clients of version 1 that lack this header would leave libraries out of their scans. */
  private static final String ORIGINS_HEADER = "Intarsia-Origins";

  private static final Set<Operation> WITH_ORIGINS =
      Set.of(Operation.SOFTWARE, Operation.QUICK_SOFTWARE, Operation.SEARCH_PACKAGES);

  /** Without these keys, clients of version 1 take the server for an outdated one. */
  private static final Map<Class<?>, String> FLAGS =
      Map.of(InstalledSoftware.class, "hasOrigins", Offer.class, "exactBases");

  private Compatibility() {}

  public static String path(Operation operation) {
    return PREFIX + "v" + VERSION + "/" + operation.wireName();
  }

  /**
   * The client's check of a response.
   *
   * @param version the value of {@link Protocol#VERSION_HEADER}
   */
  public static void requireServer(String version, String address) throws LibraryException {
    if (!version.equals(Integer.toString(VERSION))) {
      boolean isNewer = version.matches("[0-9]{1,6}") && Integer.parseInt(version) > VERSION;
      throw isNewer ? oldClient() : oldServer("the server at " + address);
    }
  }

  /** For status 404 without a version, which is how servers of version 1 answer a later client. */
  public static LibraryException unknownPath(String address) {
    return new LibraryException(
        oldServer("the server at " + address).getMessage() + ", or check the URL (HTTP 404)");
  }

  /** The version in which the server answers a request for this path, or refuses it. */
  public static int responseVersion(String path) {
    return Math.min(version(PATH.matcher(path)), VERSION);
  }

  /**
   * The server's check of a request.
   *
   * @throws LibraryException that says which side to upgrade
   */
  public static Operation accept(String path, Predicate<String> hasHeader) throws LibraryException {
    Matcher parts = PATH.matcher(path);
    int version = version(parts);
    String name = parts.matches() ? parts.group(2) : "";
    Operation operation =
        Operations.named(version == 1 && name.equals("remove-but-v2") ? "remove-but" : name);
    if (version > VERSION || (version == VERSION && operation == null)) {
      throw oldServer("the server");
    }
    if (operation == null || (version < VERSION && !isCurrentEnough(operation, hasHeader))) {
      throw oldClient();
    }
    return operation;
  }

  private static int version(Matcher path) {
    return path.matches() && path.group(1) != null ? Integer.parseInt(path.group(1)) : 1;
  }

  /** All releases up to 0.8.0 speak version 1, and only their headers tell them apart. */
  private static boolean isCurrentEnough(Operation operation, Predicate<String> hasHeader) {
    return hasHeader.test(WORKING_HEADER)
        && (hasHeader.test(ORIGINS_HEADER) || !WITH_ORIGINS.contains(operation));
  }

  /** The key that is sent as true with each record of this type, if there is one. */
  static @Nullable String flag(Class<?> type) {
    return FLAGS.get(type);
  }

  private static LibraryException oldServer(String server) {
    return new LibraryException(server + " is too old for this client; upgrade the server");
  }

  private static LibraryException oldClient() {
    return new LibraryException("this client is too old for the server; upgrade this client");
  }
}
