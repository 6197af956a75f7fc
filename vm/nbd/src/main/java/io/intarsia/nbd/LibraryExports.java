package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.DiskNames;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The disks of a library as exports: {@code NAME[@V]} is the first disk of a version, {@code
 * NAME[@V]/d1} or {@code NAME[@V]/vdb} another one, {@code live/NAME} a live image.
 *
 * @param only the exports to offer; all if empty
 */
public record LibraryExports(
    Library library, LiveImages live, List<String> only, boolean areReadOnly, boolean admitOne)
    implements Exports {
  private static final String LIVE = "live/";

  public LibraryExports {
    only = List.copyOf(only);
  }

  @Override
  public List<String> names() throws IOException {
    if (!only.isEmpty()) {
      return only;
    }
    List<String> names = new ArrayList<>();
    for (LiveImage image : live.listHere()) {
      names.add(LIVE + image.name());
    }
    for (ImageSummary image : library.list()) {
      names.add(image.name());
    }
    return names;
  }

  @Override
  public ByteSource open(String name) throws IOException {
    if (!only.isEmpty() && !only.contains(name)) {
      throw new LibraryException(
          "this server does not export '" + name + "'; it exports only " + String.join(", ", only));
    }
    if (name.startsWith(LIVE)) {
      return live.open(name.substring(LIVE.length()));
    }
    int slash = name.lastIndexOf('/');
    ImageReference image = ImageReference.parse(slash < 0 ? name : name.substring(0, slash));
    String disk = slash < 0 ? "d0" : name.substring(slash + 1);
    Integer number = DiskNames.number(disk);
    if (number != null) {
      return library.openDisk(image, number);
    }
    VersionDetails version = library.show(image);
    return library.openDisk(
        new ImageReference(version.summary().image(), version.summary().version()),
        version.diskNumber(disk));
  }
}
