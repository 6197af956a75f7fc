package io.intarsia.command.servers;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.ServerAddress;
import picocli.CommandLine.TypeConversionException;

/** Parses the URL argument of {@code login} and {@code logout}. */
final class ServerParameter {
  static final String LABEL = "URL";
  static final String DESCRIPTION = "The server's URL, such as https://images.example.org.";

  private ServerParameter() {}

  static ServerAddress read(String text) {
    try {
      ServerAddress address = ServerAddress.parse(text);
      if (address != null && address.isHttp()) {
        return address;
      }
    } catch (LibraryException e) {
      throw new TypeConversionException(e.getMessage());
    }
    throw new TypeConversionException(
        "invalid server URL '" + text + "': it must start with https://");
  }
}
