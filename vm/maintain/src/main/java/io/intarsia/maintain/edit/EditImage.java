package io.intarsia.maintain.edit;

import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.defaults.DefaultVersion;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveImages;
import io.intarsia.live.TemporaryImage;
import io.intarsia.maintain.mount.MountedImage;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Edits an image: a command changes a mounted live image, which becomes the next version. */
public final class EditImage {
  private final Library library;
  private final LiveImages images;
  private final Consumer<String> notes;

  public EditImage(Library library, LiveImages images, Consumer<String> notes) {
    this.library = library;
    this.images = images;
    this.notes = notes;
  }

  /**
   * Runs the command and returns the new version, or null if the command wrote nothing.
   *
   * @throws LibraryException if the command failed, in which case its changes are discarded
   */
  public @Nullable CheckInResult run(ImageReference image, EditRequest request, Progress progress)
      throws IOException {
    DefaultVersion said = new DefaultVersion(library);
    said.beforeWorkOn(image).forEach(notes);
    try (TemporaryImage live = images.createTemporary("edit-" + image.name(), image)) {
      try (MountedImage mounted = MountedImage.open(library, images, live.name(), request.part())) {
        mounted.notes().forEach(notes);
        int status = mounted.run(request.command(), request.inside(), request.keepsOutput());
        if (status != 0) {
          throw new LibraryException(
              "the command exited with status " + status + ": the image was not changed");
        }
        if (!mounted.isChanged()) {
          return null;
        }
        mounted.requireStart();
      }
      CheckInResult made =
          images.commit(
              live.name(),
              new CommitRequest(null, request.messageOrCommand(), null, request.keepDefault()),
              progress);
      if (made != null) {
        made.notes().forEach(notes);
        said.after(made).forEach(notes);
      }
      return made;
    }
  }
}
