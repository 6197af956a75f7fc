package io.intarsia.live;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Commits the temporary live image of an edit or rebase. If a server does not take it, it is kept
 * along with the request, which {@link #resend} repeats.
 */
public record UnsentChanges(LibraryServices library, LiveImages images) {
  /** The changes were made while the base was unreadable, and so are not worth keeping. */
  public static final class IncompleteException extends LibraryException {
    private static final long serialVersionUID = 1L;

    public IncompleteException(IOException cause) {
      super(
          "the image was not changed, because its disk could not be read: " + cause.getMessage(),
          cause);
    }
  }

  /** Returns null if nothing was written. */
  public @Nullable CheckInResult commit(
      TemporaryImage live, CommitRequest request, Progress progress) throws IOException {
    try {
      return images.commit(live.name(), request, progress);
    } catch (IOException e) {
      if (library.local() != null
          || e instanceof IncompleteException
          || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      save(live.name(), request);
      live.keep();
      throw new LibraryException(
          "%1$s. The changes were kept on this host: send them with 'intarsia commit %2$s', or delete them with 'intarsia discard %2$s'"
              .formatted(e.getMessage(), live.name()),
          e);
    }
  }

  /** The request with which a kept live image was to be committed, amended by a user's options. */
  public CommitRequest request(String name, CommitRequest options) throws IOException {
    Properties saved = new Properties();
    try (InputStream in = Files.newInputStream(file(name))) {
      saved.load(in);
    } catch (NoSuchFileException e) {
      throw new LibraryException(
          "'" + name + "' is not the result of a finished edit or rebase", e);
    }
    String parent = saved.getProperty("derivedFrom");
    String seen = saved.getProperty("newestSeen");
    String image = options.image();
    boolean isRedirected = image != null && !image.equals(saved.getProperty("image"));
    ReleaseRequest release = isRedirected ? ReleaseRequest.NONE : release(saved);
    if (options.release() != null && options.release().replace()) {
      release = release.replacing();
    }
    return new CommitRequest(
        image == null ? saved.getProperty("image") : image,
        options.message() == null ? saved.getProperty("message") : options.message(),
        parent == null ? null : ImageReference.parse(parent),
        options.keepDefault() || Boolean.parseBoolean(saved.getProperty("keepDefault")),
        seen == null || isRedirected ? null : Integer.valueOf(seen),
        null,
        release);
  }

  /** A version that was to be tested or checked first stays a candidate. */
  private static ReleaseRequest release(Properties saved) {
    String hold = saved.getProperty("hold");
    String seen = saved.getProperty("defaultSeen");
    String recipe = saved.getProperty("recipe");
    ReleaseRequest release =
        ReleaseRequest.of(
            hold == null ? null : HoldReason.Cause.valueOf(hold),
            Boolean.parseBoolean(saved.getProperty("replace")));
    release = seen == null ? release : release.withDefaultSeen(Integer.parseInt(seen));
    String command = saved.getProperty("command");
    release = command == null ? release : release.withCommand(command);
    return recipe == null ? release : release.withRecipe(recipe);
  }

  /** Commits a kept live image, and discards it. */
  public @Nullable CheckInResult resend(String name, CommitRequest request, Progress progress)
      throws IOException {
    CheckInResult result = images.commit(name, request, progress);
    images.discard(name);
    return result;
  }

  private void save(String name, CommitRequest request) throws IOException {
    Properties saved = new Properties();
    put(saved, "image", request.image());
    put(saved, "message", request.message());
    put(saved, "derivedFrom", request.derivedFrom());
    put(saved, "keepDefault", request.keepDefault());
    put(saved, "newestSeen", request.newestSeen());
    ReleaseRequest release = Objects.requireNonNullElse(request.release(), ReleaseRequest.NONE);
    put(saved, "hold", release.hold());
    put(saved, "replace", release.replace());
    put(saved, "defaultSeen", release.defaultSeen());
    put(saved, "recipe", release.recipe());
    put(saved, "command", release.command());
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    saved.store(text, null);
    AtomicFile.replace(file(name), next -> Files.write(next, text.toByteArray()));
  }

  private static void put(Properties saved, String key, @Nullable Object value) {
    if (value != null) {
      saved.setProperty(key, value.toString());
    }
  }

  private Path file(String name) throws IOException {
    return new LiveDirectory(library.directory())
        .of(library.liveRecords().find(name))
        .resolve("request");
  }
}
