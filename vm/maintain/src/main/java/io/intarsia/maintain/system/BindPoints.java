package io.intarsia.maintain.system;

import static io.intarsia.maintain.agent.SystemCallException.EEXIST;
import static io.intarsia.maintain.agent.SystemCallException.ENOTEMPTY;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.Confinement;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.bind.Bind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The mount points of binds. Missing ones exist only while one program runs, so that nothing else
 * takes them for the image's files.
 */
final class BindPoints {
  private static final String RESERVED =
      "/|/run|/(proc|sys|dev|run/(packages|cache|cmdline))(/.*)?";

  private final ImageFiles files;
  private final List<Confinement.Mount> mounts = new ArrayList<>();
  private final List<Created> created = new ArrayList<>();

  /** The parent is kept open, because a program could move it. */
  private record Created(
      ImageFile parent, String name, FileStatus.Time before, FileStatus.Time after) {}

  BindPoints(ImageFiles files) {
    this.files = files;
  }

  List<Confinement.Mount> mounts() {
    return mounts;
  }

  void add(Bind bind) throws IOException {
    String path = files.resolve(RawText.encode(bind.path()));
    if (path.matches(RESERVED)) {
      throw refusal(bind, "Intarsia needs that path itself");
    } else if (mounts.stream().anyMatch(other -> overlap(path, other.path()))) {
      throw refusal(bind, "it overlaps another bind");
    }
    if (!path.startsWith("/run/")) { // the agent creates that directory anew for each program
      require(bind, path, bind.isDirectory());
    }
    mounts.add(new Confinement.Mount(path, bind.files()));
  }

  private static boolean overlap(String one, String other) {
    return (one + "/").startsWith(other + "/") || other.startsWith(one + "/");
  }

  private void require(Bind bind, String path, boolean isDirectory) throws IOException {
    FileStatus found = files.status(path + (path.isEmpty() ? "/" : ""));
    if (found == null) {
      require(bind, ImageFiles.parent(path), true);
      create(path, isDirectory);
    } else if (found.type() != (isDirectory ? FileStatus.DIRECTORY : FileStatus.FILE)) {
      throw refusal(
          bind,
          "in the image, %s is not a %s"
              .formatted(RawText.decode(path), isDirectory ? "directory" : "regular file"));
    }
  }

  private void create(String path, boolean isDirectory) throws IOException {
    String directory = ImageFiles.parent(path);
    ImageFile parent = files.open(directory + "/");
    try {
      FileStatus.Time before = parent.status().modified();
      if (isDirectory) {
        files.call(Call.MKDIR, path, 0755);
      } else {
        files.write(path, "", 0600);
      }
      String name = path.substring(directory.length());
      created.add(new Created(parent, name, before, parent.status().modified()));
    } catch (IOException e) {
      parent.close();
      throw e;
    }
  }

  private static LibraryException refusal(Bind bind, String why) {
    return new LibraryException("cannot bind " + bind.path() + ": " + why);
  }

  /** Keeps a directory to which the program has added something. */
  void remove() throws IOException {
    while (!created.isEmpty()) {
      Created each = created.removeLast();
      try (ImageFile parent = each.parent) {
        String directory = parent.call(Call.LOCATE).path();
        boolean isUnchanged = parent.status().modified().equals(each.after);
        String path = directory + each.name;
        Call call = files.isDirectory(path) ? Call.RMDIR : Call.UNLINK;
        if (files.attempt(new int[] {ENOTEMPTY, EEXIST}, call, path) && isUnchanged) {
          files.setModified(directory, each.before);
        }
      }
    }
  }
}
