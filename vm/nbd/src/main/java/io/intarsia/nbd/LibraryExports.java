package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The disks of a library as exports: {@code NAME[@V]} is the first disk of a version, {@code
 * NAME[@V]/d1} the second, {@code live/NAME} a live image.
 */
public final class LibraryExports implements Exports {
  private static final String LIVE = "live/";
  private static final String DISK = "/d";

  private final Library library;
  private final LiveImages live;
  private final List<String> only;
  private final boolean readOnly;
  private final boolean single;

  /**
   * @param live outlives this, as the library does
   * @param only exports; empty for whatever the library has at the time
   * @param single whether a live image takes one client at a time
   */
  public LibraryExports(
      Library library, LiveImages live, List<String> only, boolean readOnly, boolean single) {
    this.library = library;
    this.live = live;
    this.only = List.copyOf(only);
    this.readOnly = readOnly;
    this.single = single;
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
          "this server does not export '" + name + "', only " + String.join(", ", only));
    }
    if (name.startsWith(LIVE)) {
      return live.open(name.substring(LIVE.length()));
    }
    int slash = name.lastIndexOf(DISK);
    String image = slash < 0 ? name : name.substring(0, slash);
    int disk = slash < 0 ? 0 : diskNumber(name, name.substring(slash + DISK.length()));
    return library.openDisk(ImageReference.parse(image), disk);
  }

  private static int diskNumber(String name, String digits) throws LibraryException {
    try {
      return Integer.parseUnsignedInt(digits);
    } catch (NumberFormatException e) {
      throw new LibraryException("invalid export name '" + name + "': specify a disk as NAME/d1");
    }
  }

  @Override
  public boolean admitOne() {
    return single;
  }

  @Override
  public boolean areReadOnly() {
    return readOnly;
  }
}
