package io.intarsia.library.publish;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.ImagesById;
import io.intarsia.library.inspection.ShowVersion;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.service.ServiceFiles;
import io.intarsia.library.stable.StableFiles;
import io.intarsia.library.stable.StableFiles.Kind;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The publications of a local store. */
public record StoredPublications(Workspaces workspaces, StableFiles files)
    implements LocalPublications {
  private static final String DISABLED = "publishing-disabled";
  private static final String SECRET = "link-[0-9a-f]{40}";

  @Override
  public List<Publication> list() throws IOException {
    return workspaces.call(workspace -> {
      ImagesById images = new ImagesById(workspace.catalog());
      List<Publication> all = new ArrayList<>();
      for (Entry entry : new PublicationFile(workspace).read().entries()) {
        Image image = images.get(entry.image);
        if (image != null && workspace.permissions().maySee(image)) {
          all.add(entry.describe(image.name()));
        }
      }
      return all;
    });
  }

  @Override
  public Optional<ReadableImage> find(String name, @Nullable Principal user) throws IOException {
    return workspaces.call(workspace -> {
      String hash = hash(name);
      Image image = hash.isEmpty() ? workspace.catalog().image(name) : null;
      TreeSet<Long> found = new TreeSet<>();
      if (image != null && user != null) {
        readable(workspace, user).of(image, false).forEach(each -> found.add(each.id().number()));
      }
      Set<Long> permitted = Set.copyOf(found);
      Set<Long> exact = new HashSet<>();
      boolean hasAll = image != null && found.size() == image.versionCount();
      if (!hasAll && ServiceFiles.read(workspace, DISABLED) == null) {
        long id = image == null ? 0 : image.id();
        PublicationList list = new PublicationFile(workspace).read();
        for (Entry entry : list.entries()) {
          if (entry.hash.equals(hash) && (entry.image == id || !hash.isEmpty())) {
            image = workspace.catalog().image(entry.image);
            found.addAll(entry.readable);
            exact.addAll(list.exact().of(entry.image, name, hash));
          }
        }
      }
      Image readable = found.isEmpty() ? null : image;
      return Optional.ofNullable(readable)
          .map(each -> ReadableImage.of(each, found, permitted, exact));
    });
  }

  @Override
  public StableFiles files(ReadableImage image, int number) throws IOException {
    if (image.exact().contains((long) number)) {
      return files;
    }
    boolean isPermitted = image.permitted().contains((long) number);
    return workspaces.call(workspace ->
        workspace.read(catalog -> {
          Version version = catalog.version(new VersionId(image.id(), number));
          if (version == null) {
            throw new NotFoundException("the version does not exist");
          }
          // With a login, releases up to 0.8.0 served all their versions. They recorded no trust.
          return isPermitted
                  && workspace.decodedRecord(catalog, version.recordNumber()).trust() == null
              ? files
              : files.zeroing(version, isPermitted);
        }));
  }

  @Override
  public Set<String> names(Principal user) throws IOException {
    Set<String> names = new HashSet<>();
    if (!isDisabled()) {
      list().stream()
          .filter(each -> each.link() == null && !each.versions().isEmpty())
          .forEach(each -> names.add(each.image()));
    }
    workspaces
        .call(workspace -> readable(workspace, user).views(workspace.catalog().images()))
        .forEach(image -> names.add(image.name()));
    return names;
  }

  private static ReadableVersions readable(Workspace workspace, Principal user) throws IOException {
    return workspace.readable(workspace.catalog()).forUser(user);
  }

  @Override
  public ModificationTimes modificationTimes() {
    return new ModificationTimes(workspaces);
  }

  @Override
  public Published publish(Request request, Progress progress) throws IOException {
    ImageReference image = request.image();
    String name = request.secret() ? newSecret() : image.name();
    return workspaces.call(workspace -> {
      PublicationFile file = new PublicationFile(workspace);
      long record = workspace.intactCatalog().lastRecord();
      VersionFinder.Found found = owned(workspace, image);
      workspace.permissions().requirePublishing();
      if (ServiceFiles.read(workspace, DISABLED) != null) {
        throw new LibraryException("an administrator has disabled publishing");
      } else if (!request.backups() && file.isBackup(found.image().id(), found.number())) {
        throw new LibraryException(
            "VM backups may contain secrets; add --allow-backups to publish this backup anyway");
      }
      Entry entry = Entry.of(request, found, record, present(workspace, found.image().id()));
      entry.hash = hash(name);
      String id = found.manifest().toHex();
      boolean isExact =
          file.read().exact().of(entry.image, name, entry.hash).contains((long) found.number());
      StableFiles served = isExact ? files : files.zeroing(found.version(), false);
      boolean isBox = served.box(id) != null;
      if (!isBox && files.box(id) != null) {
        throw new LibraryException(
            "the box's free blocks contain deleted data, which can be left out only for the providers libvirt and qemu; overwrite them with zeros, as zerofree does, and check in a new box");
      }
      var details = new ShowVersion(workspace).show(found);
      String original = OriginalFile.suffix(served, details);
      served.digestAll(id, details.disks().size(), progress);
      List<String> disks = new ArrayList<>();
      for (int disk = 0; disk < details.disks().size(); disk++) {
        disks.add(served.digest(id, Kind.QCOW2, disk, progress).sha256());
      }
      warnOfDeletedData(found, isExact, progress);
      long now = Instant.now().getEpochSecond();
      entry.expires = request.seconds() == 0 ? Entry.NONE : now + request.seconds();
      file.change(all -> {
        // Computing the digests can take minutes. The commit lock now keeps further changes out.
        workspace.caughtUp(workspace.records());
        file.replay(new ArrayList<>(List.of(entry)));
        if (!entry.readable.contains((long) found.number())) {
          throw new LibraryException(
              "nothing was published: the image was renamed, removed or given a new owner in the meantime");
        }
        entry.addTo(all);
      });
      return new Published(
          entry.describe(image.name()),
          name,
          found.number(),
          disks.getFirst(),
          isBox,
          original,
          disks);
    });
  }

  private void warnOfDeletedData(VersionFinder.Found found, boolean isExact, Progress progress)
      throws IOException {
    String version = found.image().name() + "@" + found.number();
    if (isExact) {
      progress.note(
          version
              + " keeps the bytes that an earlier release published, including any deleted data");
      return;
    }
    for (String place : files.unzeroed(found.version())) {
      progress.note(
          version + " may reveal deleted data, because this is served as it is: " + place);
    }
  }

  @Override
  public void unpublish(ImageReference image, @Nullable String link) throws IOException {
    workspaces.run(workspace -> {
      VersionId id = owned(workspace, image).version().id();
      long version = image.selectsDefault() ? Entry.NONE : id.number();
      new PublicationFile(workspace).change(all -> Entry.end(all, id.imageId(), version, link));
    });
  }

  @Override
  public void endPublic(ImageReference image) throws IOException {
    workspaces.run(workspace -> {
      VersionId id = owned(workspace, image).version().id();
      long version = image.selectsDefault() ? Entry.NONE : id.number();
      new PublicationFile(workspace)
          .change(all ->
              all.removeIf(each ->
                  each.image == id.imageId() && each.version == version && each.link() == null));
    });
  }

  @Override
  public boolean isDisabled() throws IOException {
    return workspaces.call(workspace -> ServiceFiles.read(workspace, DISABLED) != null);
  }

  @Override
  public void setEnabled(boolean enabled) throws IOException {
    workspaces.permissions().requireAdministrator();
    new ServiceFiles(workspaces).change(DISABLED, _ -> enabled ? null : "true");
  }

  private static VersionFinder.Found owned(Workspace workspace, ImageReference image)
      throws IOException {
    workspace
        .permissions()
        .requireOwner(
            VersionFinder.image(workspace.permissions(), workspace.catalog(), image.name()));
    return VersionFinder.version(workspace, image);
  }

  private static List<Long> present(Workspace workspace, long image) throws IOException {
    return workspace.catalog().versions(image, false).stream()
        .map(each -> each.id().number())
        .toList();
  }

  private static String newSecret() {
    byte[] random = new byte[20];
    new SecureRandom().nextBytes(random);
    return "link-" + HexFormat.of().formatHex(random);
  }

  /** The ID of the secret link in a text such as a URL, or else the text itself. */
  public static String linkId(String text) {
    String hash = hash(text.replaceFirst("(?s).*(" + SECRET + ").*", "$1"));
    return hash.isEmpty() ? text : hash.substring(0, Entry.LINK_ID_LENGTH);
  }

  /** Whether a name has the form of a secret link. */
  public static boolean isSecret(String name) {
    return name.matches(SECRET);
  }

  /** Empty unless the name is a secret. */
  private static String hash(String name) {
    byte[] hash = MessageDigests.sha256().digest(name.getBytes(StandardCharsets.UTF_8));
    return isSecret(name) ? HexFormat.of().formatHex(hash) : "";
  }
}
