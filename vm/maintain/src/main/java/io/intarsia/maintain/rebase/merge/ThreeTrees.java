package io.intarsia.maintain.rebase.merge;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.identity.BaseTranslation;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.layout.GuestVolume;
import java.io.IOException;

/**
 * The three sides of a rebase: the merge base, the image (ours) and the new base (theirs). Both
 * bases appear with the image's identity.
 */
public record ThreeTrees(
    Library library,
    OpenTrees open,
    GuestSystem commonSystem,
    GuestSystem ourSystem,
    GuestSystem theirSystem,
    BaseTranslation translation)
    implements AutoCloseable {

  public static ThreeTrees open(
      Library library, ImageReference common, ImageReference ours, ImageReference theirs)
      throws IOException {
    OpenTrees open = library.openTrees();
    try {
      GuestSystem image = GuestSystem.open(library, open, ours, null);
      GuestSystem oldBase = GuestSystem.open(library, open, common, image.layout());
      GuestSystem newBase = GuestSystem.open(library, open, theirs, image.layout());
      return new ThreeTrees(
          library, open, oldBase, image, newBase, BaseTranslation.apply(oldBase, image, newBase));
    } catch (IOException | RuntimeException e) {
      open.close();
      throw e;
    }
  }

  public ImageReference common() {
    return commonSystem.version();
  }

  public ImageReference ours() {
    return ourSystem.version();
  }

  public ImageReference theirs() {
    return theirSystem.version();
  }

  public SystemFiles commonFiles() {
    return commonSystem.files();
  }

  public SystemFiles ourFiles() {
    return ourSystem.files();
  }

  public SystemFiles theirFiles() {
    return theirSystem.files();
  }

  /** Whether the image boots kernels from an EFI system partition that it does not mount. */
  public boolean hasUnmountedKernels() throws IOException {
    GuestVolume efi = ourSystem.layout().efi();
    if (efi == null || !efi.hasFiles() || !ourSystem.layout().efiDirectory().isEmpty()) {
      return false;
    }
    SystemFiles files = new SystemFiles(open.version(ours()).tree(efi.name()));
    return !files.children("/loader/entries").isEmpty() || !files.children("/EFI/Linux").isEmpty();
  }

  public boolean isRebuilt() {
    return translation.isRebuilt();
  }

  /** Whether the image has a program once it is rebased. */
  public boolean willHave(String program) throws IOException {
    boolean has = ourSystem.hasProgram(program);
    return has == commonSystem.hasProgram(program) ? theirSystem.hasProgram(program) : has;
  }

  @Override
  public void close() throws IOException {
    open.close();
  }
}
