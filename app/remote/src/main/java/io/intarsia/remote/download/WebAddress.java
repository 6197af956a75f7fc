package io.intarsia.remote.download;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.WebProxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An http or https URL. Its string form omits the login, the query, which may hold a token, and the
 * secret of a published link.
 *
 * @param uri the URL without the login
 * @param login {@code USER:PASSWORD}, percent-encoded, or null
 */
public record WebAddress(URI uri, @Nullable String login) {
  static final String HIDDEN_QUERY = "?***";

  private static final Pattern URL = Pattern.compile("(?is)(https?://)(?:([^/?#]*)@)?([^#]*).*");

  /** What servers put into redirects, and browsers accept, although URLs may not contain it. */
  private static final Pattern UNENCODED = Pattern.compile("[ \"<>\\\\^`{|}]|%(?!\\p{XDigit}{2})");

  public static boolean isUrl(String text) {
    return URL.matcher(text).matches();
  }

  public static WebAddress parse(String text) throws LibraryException {
    Matcher parts = URL.matcher(text.strip());
    try {
      if (parts.matches()) {
        String rest = encoded(parts.group(3));
        URI uri = new URI(new URI(parts.group(1).toLowerCase(Locale.ROOT) + rest).toASCIIString());
        if (uri.getHost() != null && uri.getPort() <= 0xFFFF) {
          return new WebAddress(uri, parts.group(2));
        }
      }
    } catch (URISyntaxException e) {
      // reported below, without the password that the text may contain
    }
    throw new LibraryException(
        "invalid URL: expected https://HOST/PATH, with special characters percent-encoded");
  }

  private static String encoded(String text) {
    return UNENCODED
        .matcher(text)
        .replaceAll(each -> "%%%02X".formatted((int) each.group().charAt(0)));
  }

  public boolean isSecure() {
    return uri.getScheme().equals("https");
  }

  /** Whether nobody on the network can forge a response. Names are not resolved. */
  boolean isAuthenticated() {
    return isSecure() || WebProxy.isLocalHost(uri.getHost().replaceAll("[\\[\\]]", ""));
  }

  /** The complete URL, which must not be shown. */
  public String withSecrets() {
    return login == null
        ? uri.toString()
        : uri.getScheme() + "://" + login + "@" + uri.toString().split("://", 2)[1];
  }

  String fileName() {
    return uri.getPath().substring(uri.getPath().lastIndexOf('/') + 1);
  }

  /** The URL of the file whose name has this suffix added. */
  WebAddress withSuffix(String suffix) {
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    return new WebAddress(URI.create(withoutQuery() + suffix + query), login);
  }

  /** The URL of a file below this directory. */
  public WebAddress child(String path) {
    return withSuffix((uri.getRawPath().endsWith("/") ? "" : "/") + encoded(path));
  }

  /** The target of a redirect. The login follows only to the same scheme, host and port. */
  WebAddress redirected(String location, boolean mayDowngrade) throws LibraryException {
    WebAddress target;
    try {
      target =
          parse(
              location.startsWith("?")
                  ? withoutQuery() + location
                  : uri.resolve(encoded(location)).toString());
    } catch (IllegalArgumentException | LibraryException e) {
      throw RetryableException.badMirror(this + " redirects to an invalid or non-HTTP URL");
    }
    boolean isDowngrade =
        isSecure() ? !target.isSecure() : isAuthenticated() && !target.isAuthenticated();
    if (isDowngrade && !mayDowngrade) {
      throw RetryableException.badMirror(
          "refusing the insecure redirect from "
              + this
              + " to "
              + target
              + "; use an https mirror");
    }
    return target.login == null && target.server().equalsIgnoreCase(server())
        ? new WebAddress(target.uri, login)
        : target;
  }

  /** The value of the Authorization header, or null. */
  @Nullable String authorization() {
    if (login == null) {
      return null;
    }
    String encoded = login.replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25");
    String plain =
        URLDecoder.decode(encoded, StandardCharsets.UTF_8) + (login.contains(":") ? "" : ":");
    return "Basic " + Base64.getEncoder().encodeToString(plain.getBytes(StandardCharsets.UTF_8));
  }

  private String server() {
    return uri.getScheme() + "://" + uri.getRawAuthority();
  }

  String withoutQuery() {
    return server() + uri.getRawPath();
  }

  @Override
  public String toString() {
    return server()
        + Passwords.withoutLinks(uri.getRawPath())
        + (uri.getRawQuery() == null ? "" : HIDDEN_QUERY);
  }
}
