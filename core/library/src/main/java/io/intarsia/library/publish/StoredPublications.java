package io.intarsia.library.publish;

import io.intarsia.bytes.MessageDigests;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.service.EntryList;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.library.view.ShowVersion;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The publications of a local store. */
public record StoredPublications(Workspaces workspaces, StableFiles files)
    implements PublishService {
  private static final String FILE = "publications";
  private static final String DISABLED = "publishing-disabled";
  private static final EntryList<Entry> LIST =
      new EntryList<>(FILE, Entry::write, body -> new Entry().read(body));

  @Override
  public List<Publication> list() throws IOException {
    return workspaces.call(workspace -> {
      ImagesById images = new ImagesById(workspace.catalog());
      List<Publication> all = new ArrayList<>();
      for (Entry entry : read(workspace)) {
        Image image = images.get(entry.image);
        if (image != null && workspace.rights().mayRead(image)) {
          all.add(entry.describe(image.name()));
        }
      }
      return all;
    });
  }

  /** What a user, or anyone if null, may download by an image's name or a secret. */
  public Optional<ReadableImage> find(String name, @Nullable Principal user) throws IOException {
    return workspaces.call(workspace -> {
      String hash = hash(name);
      Image image = hash.isEmpty() ? workspace.catalog().image(name) : null;
      TreeSet<Long> found = new TreeSet<>();
      if (image != null && user != null && new ImageRights(user).mayRead(image)) {
        found.addAll(present(workspace, image.id()));
      } else if (ServiceFiles.read(workspace, DISABLED) == null) {
        long id = image == null ? 0 : image.id();
        for (Entry entry : read(workspace)) {
          if (entry.hash.equals(hash) && (entry.image == id || !hash.isEmpty())) {
            image = workspace.catalog().image(entry.image);
            found.addAll(entry.readable);
          }
        }
      }
      return Optional.ofNullable(found.isEmpty() ? null : image)
          .map(i -> ReadableImage.of(i, found));
    });
  }

  @Override
  public Published publish(Request request, Progress progress) throws IOException {
    byte[] random = new byte[20];
    new SecureRandom().nextBytes(random);
    ImageReference image = request.image();
    String name = request.secret() ? "link-" + HexFormat.of().formatHex(random) : image.name();
    return workspaces.call(workspace -> {
      Entry entry = new Entry();
      entry.record = workspace.soundCatalog().lastRecord();
      var found = owned(workspace, image);
      VersionId id = found.version().id();
      if (ServiceFiles.read(workspace, DISABLED) != null) {
        throw new LibraryException("an administrator has disabled publishing");
      } else if (!request.backups() && isBackup(workspace, id)) {
        throw new LibraryException("a VM backup may hold secrets; confirm with --allow-backups");
      }
      entry.image = id.imageId();
      entry.version = image.hasVersion() ? id.number() : 0;
      entry.backups = request.backups();
      entry.hash = hash(name);
      entry.readable.add(id.number());
      entry.pinned = Objects.requireNonNullElse(found.image().chosenDefault(), 0L);
      entry.present.addAll(present(workspace, id.imageId()));
      var details = new ShowVersion(workspace).show(found);
      String manifest = details.summary().id();
      for (int disk = 0; disk < details.disks().size(); disk++) {
        files.digest(manifest, Kind.QCOW2, disk, progress);
        files.digest(manifest, Kind.RAW, disk, progress);
      }
      boolean isBox = files.box(manifest) != null;
      files.digest(manifest, Kind.CONTAINER_DISK, 0, progress);
      if (isBox) {
        files.digest(manifest, Kind.BOX, 0, progress);
      }
      String sha256 = files.digest(manifest, Kind.QCOW2, 0, progress).sha256();
      entry.expires = request.seconds() == 0 ? 0 : now() + request.seconds();
      change(workspace, entry::addTo);
      return new Published(entry.describe(image.name()), name, (int) id.number(), sha256, isBox);
    });
  }

  @Override
  public void unpublish(ImageReference image, @Nullable String link) throws IOException {
    workspaces.run(workspace -> {
      VersionId id = owned(workspace, image).version().id();
      long version = image.hasVersion() ? id.number() : 0;
      change(workspace, all -> Entry.end(all, id.imageId(), version, link));
    });
  }

  @Override
  public void setEnabled(boolean enabled) throws IOException {
    workspaces.rights().requireAdministrator();
    new ServiceFiles(workspaces).change(DISABLED, _ -> enabled ? null : "true");
  }

  private static VersionFinder.Found owned(Workspace in, ImageReference image) throws IOException {
    in.rights().requireOwner(VersionFinder.image(in.rights(), in.catalog(), image.name()));
    return VersionFinder.version(in, image);
  }

  private static List<Long> present(Workspace in, long image) throws IOException {
    return in.catalog().versions(image, false).stream().map(each -> each.id().number()).toList();
  }

  private interface Change {
    void apply(List<Entry> all) throws IOException;
  }

  private static void change(Workspace workspace, Change change) throws IOException {
    ServiceFiles.change(
        workspace,
        FILE,
        before -> {
          List<Entry> all = LIST.decode(FILE, before);
          replay(workspace, all);
          change.apply(all);
          return LIST.encode(all);
        });
  }

  private static List<Entry> read(Workspace workspace) throws IOException {
    List<Entry> all = LIST.decode(FILE, ServiceFiles.read(workspace, FILE));
    if (replay(workspace, all)) {
      try {
        change(workspace, _ -> {});
      } catch (IOException e) {
        // on a full or read-only disk, the next reader replays the records again
      }
    }
    return all;
  }

  /** Brings the entries up to date, and returns whether that is worth saving. */
  private static boolean replay(Workspace workspace, List<Entry> all) throws IOException {
    long last = workspace.catalog().lastRecord();
    long first = all.stream().mapToLong(each -> each.record).min().orElse(last);
    boolean changed = last - first > 20;
    for (long number = first + 1; number <= last; number++) {
      var change = VersionRecordCodec.decode(workspace.readRecord(number)).change();
      for (Entry entry : all) {
        if (entry.apply(number, change)) {
          changed = true;
          long next = entry.defaultVersion();
          if (next != 0
              && (entry.backups || !isBackup(workspace, new VersionId(entry.image, next)))) {
            entry.readable.add(next);
          }
        }
      }
    }
    all.removeIf(each -> each.present.isEmpty() || (each.expires != 0 && each.expires <= now()));
    return changed;
  }

  private static boolean isBackup(Workspace workspace, VersionId id) throws IOException {
    var image = Objects.requireNonNull(workspace.catalog().image(id.imageId()));
    var found =
        new VersionFinder.Found(image, Objects.requireNonNull(workspace.catalog().version(id)));
    try {
      return new ShowVersion(workspace).show(found).disks().getFirst().target() != null;
    } catch (StoreException e) {
      return true; // damaged or freed: better not published
    }
  }

  private static long now() {
    return Instant.now().getEpochSecond();
  }

  /** Empty unless the name is a secret. */
  private static String hash(String name) {
    byte[] hash = MessageDigests.sha256().digest(name.getBytes(StandardCharsets.UTF_8));
    return name.matches("link-[0-9a-f]{40}") ? HexFormat.of().formatHex(hash) : "";
  }
}
