package io.intarsia.server.notify;

import io.intarsia.bytes.Passwords;
import io.intarsia.library.error.LibraryException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where notifications go. The store keeps it, so all of its servers have the same.
 *
 * @param link the address of the web pages, for links in messages; null for no links
 */
public record NotifySettings(
    @Nullable Webhook webhook, @Nullable Mail mail, @Nullable String link) {
  static final NotifySettings OFF = new NotifySettings(null, null, null);

  /** Those that are set. */
  public List<Channel> channels() {
    return Stream.<Channel>of(webhook, mail).filter(Objects::nonNull).toList();
  }

  /**
   * Reads an address that an administrator has typed.
   *
   * @param example of a right one
   * @throws LibraryException if it has no host, or another scheme than these
   */
  public static URI address(String text, String example, String... schemes)
      throws LibraryException {
    try {
      URI address = new URI(text);
      if (address.getHost() != null
          && address.getPort() <= 0xFFFF
          && Arrays.asList(schemes).contains(address.getScheme())) {
        return address;
      }
    } catch (URISyntaxException e) {
      // said below
    }
    throw new LibraryException(
        "invalid URL '" + Passwords.hidden(text) + "': expected a URL such as " + example);
  }
}
