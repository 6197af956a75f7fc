package io.intarsia.command.notify;

import io.intarsia.library.error.LibraryException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The notification settings. They are kept in the store, so all of its servers share them.
 *
 * @param link the URL of the web UI, for links in messages; null for no links
 */
public record NotifySettings(
    @Nullable Webhook webhook, @Nullable Mail mail, @Nullable String link) {
  public static final NotifySettings OFF = new NotifySettings(null, null, null);

  public List<Channel> channels() {
    return Stream.<Channel>of(webhook, mail).filter(Objects::nonNull).toList();
  }

  /**
   * Parses a URL entered by an administrator.
   *
   * @param example a valid URL, for the error message
   * @throws LibraryException if it has no host or an unsupported scheme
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
      // reported below
    }
    // the text is not repeated, because any part of it may be a secret
    throw new LibraryException("invalid URL: expected a URL such as " + example);
  }

  public static String checkedLink(String text) throws LibraryException {
    return address(text, "https://images.example.org", "http", "https").toString();
  }
}
