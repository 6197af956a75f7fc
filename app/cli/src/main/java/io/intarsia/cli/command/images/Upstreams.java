package io.intarsia.cli.command.images;

import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.NearestName;
import io.intarsia.nightly.settings.SettingsText;
import io.intarsia.remote.download.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The built-in upstream images, extended and overridden by the host's file and then the user's. */
final class Upstreams {
  private static final String FILE = "upstreams.toml";
  private static final String WITHOUT_STABLE_URL = "(fedora|alpine).*";
  private static final String USE_URL =
      "copy the URLs from the download page, and run 'intarsia checkin URL NAME --checksums URL'";

  private final Map<String, Upstream> byName = new TreeMap<>();

  private Upstreams() {}

  /** Any invalid or unreadable file is an error, since it may override the wanted entry. */
  static Upstreams read(Intarsia program) throws IOException {
    Upstreams all = new Upstreams();
    try (InputStream in = Objects.requireNonNull(Upstreams.class.getResourceAsStream(FILE))) {
      all.byName.putAll(
          UpstreamFile.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8), null));
    }
    Path userFile = program.userDirectory("XDG_CONFIG_HOME", ".config").resolve(FILE);
    for (Path file : List.of(program.hostConfigFile(FILE), userFile)) {
      all.byName.putAll(UpstreamFile.parse(SettingsText.read(file), file.toString()));
    }
    return all;
  }

  /** The names for shell completion, which must not fail. */
  static List<String> namesIfReadable(Intarsia program) {
    try {
      return List.copyOf(read(program).byName.keySet());
    } catch (IOException e) {
      return List.of();
    }
  }

  List<Upstream> all() {
    return List.copyOf(byName.values());
  }

  Upstream get(String name) throws LibraryException {
    Upstream found = byName.get(name);
    if (found != null) {
      return found;
    }
    if (name.contains("/")) {
      throw new LibraryException(
          "--upstream takes a name from 'intarsia upstreams'; for a URL or a file, omit it");
    }
    String word = name.toLowerCase(Locale.ROOT);
    List<String> similar = similar(word);
    if (similar.isEmpty() && word.matches(WITHOUT_STABLE_URL)) {
      throw new LibraryException(
          "unknown upstream image '%s': Fedora and Alpine have no stable URL for their latest image; %s"
              .formatted(name, USE_URL));
    }
    throw new LibraryException(
        "unknown upstream image '%s' ('intarsia upstreams' lists them); %s"
            .formatted(
                name,
                similar.isEmpty()
                    ? "for any other image, " + USE_URL
                    : "did you mean '" + String.join("' or '", similar) + "'?"));
  }

  /** Whether a word is the start of an upstream image's name, such as a distribution. */
  boolean resembles(String word) {
    return byName.keySet().stream().anyMatch(name -> name.startsWith(word + "-"));
  }

  /** The nearest name, or else all releases of the distribution that the word begins with. */
  private List<String> similar(String word) {
    String nearest = NearestName.of(word, byName.keySet());
    if (nearest != null) {
      return List.of(nearest);
    }
    String distribution = word.replaceFirst("(?s)[^a-z].*", "").replaceFirst("linux$", "");
    return byName.keySet().stream()
        .filter(name -> distribution.length() > 2 && name.contains(distribution))
        .toList();
  }

  /** The current source of an image that was checked in under an upstream name. */
  Source follow(String name, String image) throws LibraryException {
    Upstream found = byName.get(name);
    if (found == null) {
      throw new LibraryException(
          ("'%s' follows the upstream image '%s', which is not in 'intarsia upstreams'; add it to %s, or"
                  + " choose another with 'intarsia checkin --upstream UPSTREAM %s'")
              .formatted(image, MessageLine.printable(name), FILE, image));
    }
    return found.source();
  }
}
