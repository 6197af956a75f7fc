package io.intarsia.backup.offsite;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.backup.CopiedBackups;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records in this store which of its backups another store holds. A failure to record is only a
 * warning, because the copies exist.
 */
public record CopyRecorder(
    LibraryServices here, LibraryServices there, String address, Retry retry, Progress progress) {
  /** Compares an image in the two stores, and records the result. */
  OffsiteImage read(String name) throws IOException {
    OffsiteImage image = OffsiteImage.read(here, there, retry, name);
    try {
      here.backups().recordCopies(name, address, image.held());
    } catch (IOException e) {
      warn(e);
    }
    return image;
  }

  /** Compares every image that holds backups. */
  public void readAll() {
    try {
      Set<String> done = new HashSet<>();
      for (VersionSummary version : here.inspection().allVersions(/* defaultOnly= */ false)) {
        if (BackupDescription.isBackup(version.message()) && done.add(version.image())) {
          read(version.image());
        }
      }
    } catch (IOException e) {
      warn(e);
    }
  }

  /** Compares the other images that had copies there, such as those of renamed or retired VMs. */
  void readAllBut(Set<String> done) {
    try {
      Set<String> images = new TreeSet<>();
      for (CopiedBackups copy : here.backups().copies()) {
        if (!copy.isMirror() && copy.destination().equals(Passwords.hidden(address))) {
          copy.versions().forEach(each -> images.add(each.replaceFirst("@\\d+$", "")));
        }
      }
      images.removeAll(done);
      for (String image : images) {
        read(image);
      }
    } catch (IOException e) {
      warn(e);
    }
  }

  private void warn(IOException failure) {
    progress.note("cannot record which backups are off-site: " + failure.getMessage());
  }
}
