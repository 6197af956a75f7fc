package io.intarsia.nbd;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.DiskNames;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveImages;
import io.intarsia.live.client.ClientFile;
import io.intarsia.live.move.NodeDisks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The disks of a library as exports: {@code NAME[@V]} is the first disk of a version, {@code
 * NAME[@V]/d1} or {@code NAME[@V]/vdb} another one, {@code live/NAME} a live image. A disk's ID has
 * the same form, with the ID of the version or the origin of the live image in place of its name.
 */
public final class LibraryExports implements Exports {
  private static final String LIVE = "live/";

  private final LibraryServices library;
  private final LiveImages live;
  private final @Nullable NodeDisks node;
  private final List<String> only;
  private final boolean areReadOnly;
  private final Admission admission;

  /** The names with version numbers that those in {@link #only} have stood for. */
  private final Set<String> numbered = ConcurrentHashMap.newKeySet();

  /** Offers the exports in {@code only}, or everything if that is empty. */
  public LibraryExports(
      LibraryServices library,
      LiveImages live,
      List<String> only,
      boolean areReadOnly,
      Admission admission)
      throws LibraryException {
    this(library, live, null, only, areReadOnly, admission);
  }

  /** With a {@code node}, the live images of other hosts can be opened too. */
  public LibraryExports(
      LibraryServices library,
      LiveImages live,
      @Nullable NodeDisks node,
      List<String> only,
      boolean areReadOnly,
      Admission admission)
      throws LibraryException {
    this.node = node;
    this.library = library;
    this.live = live;
    this.only = List.copyOf(only);
    this.areReadOnly = areReadOnly;
    this.admission = admission;
  }

  @Override
  public boolean areReadOnly() {
    return areReadOnly;
  }

  @Override
  public Admission admission() {
    return admission;
  }

  @Override
  public DiskServers diskServers() {
    return library.diskServers();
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
  public Disk resolve(String name) throws IOException {
    if (name.isEmpty()) {
      return Exports.super.resolve(name);
    }
    if (!only.isEmpty() && !only.contains(name) && !numbered.contains(name)) {
      throw new LibraryException(
          "this server does not export '" + name + "'; it exports only " + String.join(", ", only));
    }
    Disk disk = lookUp(name);
    if (only.contains(name)) {
      numbered.add(disk.name());
    }
    return disk;
  }

  private Disk lookUp(String name) throws IOException {
    if (name.startsWith(LIVE)) {
      LiveOrigins origins = library.liveRecords().origins();
      LiveRecord image = origins.named(name.substring(LIVE.length()));
      return disk(
          image != null ? image : library.liveRecords().find(name.substring(LIVE.length())),
          origins);
    }
    VersionFinder.Found version = LocalServices.of(library).version(reference(name));
    return new Disk(version.name() + suffix(name), version.manifest().toHex() + suffix(name));
  }

  private static Disk disk(LiveRecord image, LiveOrigins origins) {
    return new Disk(LIVE + image.name(), ClientFile.liveId(origins.of(image)));
  }

  @Override
  public void prepare(String name) throws IOException {
    if (node != null
        && !areReadOnly
        && name.startsWith(LIVE)
        && (only.isEmpty() || only.contains(name))) {
      node.prepare(name.substring(LIVE.length()));
    }
  }

  @Override
  public @Nullable Disk find(String name, String id) throws IOException {
    try {
      Disk current = resolve(name);
      if (current.id().equals(id)) {
        return current;
      }
    } catch (IOException e) {
      DebugLog.ignored("an export name no longer resolves", e);
    }
    for (Disk disk : withId(id)) {
      if (exportsImageOf(name) || exportsImageOf(disk.name())) {
        return disk;
      }
    }
    return null;
  }

  /** Follows a rename, a reindex and a takeover. */
  private List<Disk> withId(String id) throws IOException {
    if (id.startsWith(LIVE)) {
      LiveOrigins origins = library.liveRecords().origins();
      return origins.images().stream()
          .map(image -> disk(image, origins))
          .filter(disk -> disk.id().equals(id))
          .toList();
    }
    return library.searchVersions(reference(id).name()).stream()
        .map(version -> new Disk(version + suffix(id), id))
        .toList();
  }

  /** Whether this server exports that disk of any version of the image. */
  private boolean exportsImageOf(String name) {
    return only.isEmpty()
        || only.stream().map(LibraryExports::withoutVersion).anyMatch(withoutVersion(name)::equals);
  }

  private static String withoutVersion(String name) {
    return name.replaceFirst("@[^/]*", "");
  }

  @Override
  public ByteSource open(String name) throws IOException {
    if (name.startsWith(LIVE)) {
      String image = name.substring(LIVE.length());
      return node == null ? live.openForServer(image) : node.open(image);
    }
    ImageReference image = reference(name);
    String disk = suffix(name).isEmpty() ? "d0" : suffix(name).substring(1);
    Integer number = DiskNames.number(disk);
    return library.openDisk(image, number != null ? number : library.show(image).diskNumber(disk));
  }

  private static ImageReference reference(String name) throws LibraryException {
    return ImageReference.parse(name.substring(0, name.length() - suffix(name).length()));
  }

  /** The part that selects a disk, with its slash; empty if there is none. */
  private static String suffix(String name) {
    int slash = name.lastIndexOf('/');
    return slash < 0 ? "" : name.substring(slash);
  }
}
