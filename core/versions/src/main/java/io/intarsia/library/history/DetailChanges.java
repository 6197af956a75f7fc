package io.intarsia.library.history;

import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.OrderLabels;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Changes an image's permissions, description and labels. Each change is one record. */
public final class DetailChanges {
  private static final int MAX_DESCRIPTION = 4000;
  private static final int MAX_REASON = 400;
  private static final int MAX_LABELS = 100;
  private static final int MAX_SUBJECTS = 1000;

  /** Names may have spaces inside, as those of groups of Active Directory do. */
  private static final Pattern SUBJECT =
      Pattern.compile("@?[^\\s\\p{C}@:,](?: ?[^\\s\\p{C}:,]){0,199}");

  private static final Pattern KEY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/-]{0,62}");
  private static final Pattern VALUE = Pattern.compile("[^\\p{Cc}]{0,200}");

  private final Workspace workspace;
  private final ImagePermissions permissions;

  public DetailChanges(Workspace workspace) {
    this.workspace = workspace;
    this.permissions = workspace.permissions();
  }

  public void changeAccess(AccessRequest request) throws IOException {
    if (!request.allowUnknown()) {
      requireKnown(
          request.name(),
          request.grants().stream()
              .filter(each -> each.right() != null)
              .map(AccessGrant::subject)
              .toList());
    }
    copyAccess(request.name(), request.grants(), false);
  }

  /**
   * Applies the grants of another store.
   *
   * @param isDefault whether the grant to all users comes from {@code access.default} there
   */
  public void copyAccess(String name, List<AccessGrant> grants, boolean isDefault)
      throws IOException {
    for (AccessGrant grant : grants) {
      requireSubject(grant.subject());
    }
    // As in Glance, only an administrator makes an image public in the cloud.
    boolean admitsOnlyAccounts =
        isDefault
            || (!permissions.principal().administrator()
                && grants.stream()
                    .anyMatch(each -> each.subject().equals(ImagePermissions.EVERYBODY)));
    List<String> notes = admitsOnlyAccounts ? List.of(CloudNotes.DEFAULT_ACCESS) : List.of();
    HistoryChanges.commitRecord(
        workspace,
        catalog -> {
          Image image =
              new HistoryChanges(workspace).requireModifiable(catalog, name, AccessRight.ADMIN);
          Set<String> subjects = new TreeSet<>(image.details().access().keySet());
          grants.forEach(grant -> subjects.add(grant.subject()));
          requireAtMost(MAX_SUBJECTS, subjects.size(), "users and groups");
          CatalogChange change = new CatalogChange.AccessChanged(image.id(), grants);
          return VersionRecord.of(change, notes);
        });
  }

  public void setOwner(OwnerRequest request) throws IOException {
    String name = request.name();
    String owner = request.owner();
    requireSubject(owner);
    if (owner.startsWith("@")) {
      throw new LibraryException("the owner of an image must be a user, not a group");
    }
    if (!request.allowUnknown()) {
      requireKnown(name, List.of(owner));
    }
    commit(name, AccessRight.ADMIN, image -> new CatalogChange.OwnerChanged(image.id(), owner));
  }

  public void describe(String name, @Nullable String description) throws IOException {
    requireLength(MAX_DESCRIPTION, description, "a description");
    commit(
        name,
        AccessRight.WRITE,
        image -> new CatalogChange.ImageDescribed(image.id(), description));
  }

  public void label(String name, List<ImageLabel> labels) throws IOException {
    for (ImageLabel label : labels) {
      requireLabel(label);
    }
    commit(
        name,
        AccessRight.WRITE,
        image -> {
          Set<String> keys = new TreeSet<>(image.details().labels().keySet());
          labels.forEach(label -> keys.add(label.key()));
          requireAtMost(MAX_LABELS, keys.size(), "labels");
          return new CatalogChange.ImageLabeled(image.id(), labels);
        });
  }

  /** Locks an image or updates the user's lock, optionally still allowing their commits. */
  public void lock(String name, @Nullable String reason, boolean holderMayCommit)
      throws IOException {
    requireLength(MAX_REASON, reason, "a reason");
    String holder = permissions.principal().name();
    commit(
        name,
        AccessRight.WRITE,
        image -> {
          if (image.locked()) {
            permissions.requireUnlocking(image);
          }
          return new CatalogChange.ImageLocked(
              image.id(), true, new ImageLock(holder, reason, holderMayCommit, workspace.now()));
        });
  }

  public void unlock(String name) throws IOException {
    commit(
        name,
        AccessRight.WRITE,
        image -> {
          permissions.requireUnlocking(image);
          return new CatalogChange.ImageLocked(image.id(), false, null);
        });
  }

  /** Checks the permission first, so that nobody else learns which names exist. */
  private void requireKnown(String name, List<String> subjects) throws IOException {
    for (String subject : subjects) {
      requireSubject(subject);
    }
    new HistoryChanges(workspace).requireModifiable(workspace.catalog(), name, AccessRight.ADMIN);
    KnownUsers.require(workspace, subjects);
  }

  private static void requireSubject(String subject) throws LibraryException {
    if (!SUBJECT.matcher(subject).matches()) {
      throw new LibraryException(
          "'" + subject + "' is not a valid user or group name; group names begin with @");
    }
  }

  private static void requireLabel(ImageLabel label) throws LibraryException {
    if (!KEY.matcher(label.key()).matches()) {
      throw new LibraryException(
          "invalid label key '"
              + label.key()
              + "': use up to 63 letters, digits and ._/-, starting with a letter or digit");
    }
    if (OrderLabels.isKey(label.key())) {
      throw new LibraryException("the label key '" + label.key() + "' is reserved; choose another");
    }
    String value = label.value();
    if (value != null && !VALUE.matcher(value).matches()) {
      throw new LibraryException(
          "the value of label " + label.key() + " must be plain text of at most 200 characters");
    }
  }

  private static void requireLength(int limit, @Nullable String text, String what)
      throws LibraryException {
    if (text != null && text.length() > limit) {
      throw new LibraryException(
          what + " can have at most " + limit + " characters, not " + text.length());
    }
  }

  private static void requireAtMost(int limit, int count, String what) throws LibraryException {
    if (count > limit) {
      throw new LibraryException("an image can have at most " + limit + " " + what);
    }
  }

  private void commit(String name, AccessRight needed, IoFunction<Image, CatalogChange> change)
      throws IOException {
    HistoryChanges.commit(
        workspace,
        catalog ->
            change.apply(new HistoryChanges(workspace).requireModifiable(catalog, name, needed)));
  }
}
