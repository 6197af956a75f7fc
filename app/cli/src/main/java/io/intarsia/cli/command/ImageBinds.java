package io.intarsia.cli.command;

import io.intarsia.command.Intarsia;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.bind.BindSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives each image the binds of the command line and of {@code binds.toml}. Whoever has put a
 * program into an image can read them, so its versions must come from trusted accounts.
 *
 * @param given those of {@code --bind}
 * @param named the images on the command line
 */
record ImageBinds(Intarsia program, Library library, List<Bind> given, List<String> named)
    implements BindSource {
  @Override
  public List<Bind> of(ImageReference version, List<ImageReference> merged, VersionTrust commands)
      throws IOException {
    BindSettings settings = BindSettings.read(program).get(version.name());
    List<Bind> binds = new ArrayList<>(named.contains(version.name()) ? given : List.of());
    if (settings == null && binds.isEmpty()) {
      return List.of();
    }
    ImageSummary image = library.image(version.name());
    if (settings != null) {
      requireSame(image, settings);
      for (String text : settings.binds()) {
        Bind bind = Bind.read(text);
        if (binds.stream()
            .noneMatch(each -> given.contains(each) && each.path().equals(bind.path()))) {
          binds.add(bind);
        }
      }
    }
    List<String> trusted = settings == null ? List.of() : settings.trusted();
    if (!binds.isEmpty() && !trusted.contains("*")) {
      for (ImageReference each : Stream.concat(Stream.of(version), merged.stream()).toList()) {
        VersionDetails details = library.show(each);
        if (!details.isTrusted()) {
          requireAllowed(image, "a program in " + each, details.knownTrust(), trusted);
        }
      }
      if (!commands.equals(VersionTrust.ADMINISTRATOR)) {
        requireAllowed(image, "the saved command of --run", commands, trusted);
      }
    }
    return binds;
  }

  /** Anyone may create an image under a name that has become free, or rename one to it. */
  private static void requireSame(ImageSummary image, BindSettings settings)
      throws LibraryException {
    if (settings.id() == null || settings.id() != image.id() || image.id() == 0) {
      throw new LibraryException(
          "%s: [%s] %s; the image of that name belongs to %s. If it is the one that you mean, set id = %d"
              .formatted(
                  settings.file(),
                  image.name(),
                  settings.id() == null ? "has no id" : "has the id of another image",
                  image.owner(),
                  image.id()));
    }
  }

  private void requireAllowed(
      ImageSummary image, String reader, VersionTrust trust, List<String> trusted)
      throws LibraryException {
    boolean isOfUser = trust.source() == VersionTrust.Source.USER;
    if (!(isOfUser && (trust.user().equals(image.owner()) || trusted.contains(trust.user())))) {
      throw new LibraryException(
          "%s could read the binds of '%s', but %s; to allow that, set id = %d and trust = [\"%s\"] under [%s] in %s"
              .formatted(
                  reader,
                  image.name(),
                  trust.reason(),
                  image.id(),
                  isOfUser ? trust.user() : "*",
                  image.name(),
                  program.hostConfigFile(BindSettings.FILE)));
    }
  }
}
