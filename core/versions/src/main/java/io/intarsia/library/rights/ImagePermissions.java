package io.intarsia.library.rights;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.reference.ImageReference;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a user may do with images. All services ask this class; front ends make no decisions
 * of their own. Administrators and the owner have all permissions on an image. Other users have the
 * permissions that its access list grants to them or their groups. A lock applies to everyone.
 * {@link ReadableVersions} and {@link ProjectRules} add the rules of OpenStack.
 *
 * @param principal the user
 */
public record ImagePermissions(Principal principal) {
  /** The access list subject that matches all users. */
  public static final String EVERYBODY = "@everybody";

  /**
   * Whether the user may see an image's name and settings. For anything about a version, ask {@link
   * ReadableVersions}.
   */
  public boolean maySee(Image image) {
    return has(AccessRight.READ, image);
  }

  /** Whether the user may see who else has access. The members of an OpenStack image may not. */
  public boolean seesAllGrants(Image image) {
    return !isProjectUser() || isWriter(image);
  }

  /** Whether the user's account may write to an image, whatever their token allows. */
  public boolean isWriter(Image image) {
    return isGranted(AccessRight.WRITE, image.owner(), image.details());
  }

  /** Whether the user comes from Keystone and is not an administrator. */
  boolean isProjectUser() {
    return !principal.administrator() && ProjectNames.isProject(principal.name());
  }

  /** Whether the user has a permission or a higher one. */
  public boolean has(AccessRight needed, Image image) {
    return has(needed, image.name(), image.owner(), image.details());
  }

  /** Like {@link #has(AccessRight, Image)}, using the fields of an image summary. */
  public boolean has(AccessRight needed, String image, String owner, ImageDetails details) {
    if (isServiceImage(image)) {
      return principal.name().equals(image);
    }
    return principal.atMost().allows(needed, image) && isGranted(needed, owner, details);
  }

  /**
   * Whether the user may add versions to an image that is not locked.
   *
   * @param image its name
   */
  public boolean mayAdd(String image, String owner, ImageDetails details) {
    return principal.atMost().allowsVersions(image) && isGranted(AccessRight.WRITE, owner, details);
  }

  /** Whether the user may see all images and store-wide information. */
  public boolean seesAll() {
    return principal.administrator() && principal.atMost().images().isEmpty();
  }

  /**
   * Whether an image belongs to an internal service. Only the service user of the same name can see
   * it.
   */
  public static boolean isServiceImage(String image) {
    return Image.isService(image);
  }

  /**
   * Validates the name under which a version will be stored.
   *
   * @throws LibraryException if the name is invalid
   */
  public void requireName(String image) throws LibraryException {
    if (!isServiceImage(image) || !principal.name().equals(image)) {
      ImageReference.checkName(image);
    }
  }

  private boolean isGranted(AccessRight needed, String owner, ImageDetails details) {
    if (principal.administrator() || principal.name().equals(owner)) {
      return true;
    }
    return details.access().entrySet().stream()
        .anyMatch(entry -> entry.getValue().includes(needed) && appliesToUser(entry.getKey()));
  }

  boolean appliesToUser(String subject) {
    return subject.startsWith("@")
        ? subject.equals(EVERYBODY) || principal.groups().contains(subject.substring(1))
        : subject.equals(principal.name());
  }

  /** Whether the user has full access to a live image. */
  public boolean mayUse(LiveEntry live) {
    return mayUse(live.owner());
  }

  /** Whether the user has full access to the live images of an owner, including discarded ones. */
  public boolean mayUse(String ownerOfLiveImage) {
    return mayHaveLiveImages()
        && (principal.administrator() || principal.name().equals(ownerOfLiveImage));
  }

  /**
   * Whether the user may see a job that {@code owner} started on an image. A token limited to
   * specific images sees only jobs on those images.
   *
   * @param needed {@code WRITE} to cancel the job
   * @param image empty for the whole store
   */
  public boolean mayFollow(AccessRight needed, String owner, String image) {
    AtMost atMost = principal.atMost();
    return mayUse(owner)
        || (principal.name().equals(owner)
            && !image.isEmpty()
            && (needed == AccessRight.READ
                ? atMost.allows(needed, image)
                : atMost.allowsVersions(image)));
  }

  /**
   * Whether the user may continue an upload.
   *
   * @param images the images that the uploader's token covered; empty for all
   */
  public boolean mayUpload(String owner, Set<String> images) {
    Set<String> own = principal.atMost().images();
    return mayUse(owner)
        || (principal.name().equals(owner)
            && principal.atMost().allowsVersions()
            && (own.isEmpty() || (!images.isEmpty() && own.containsAll(images))));
  }

  /**
   * Checks that the user may send data for a new version.
   *
   * @throws NotAllowedException if the user's token is read-only
   */
  public void requireSending() throws NotAllowedException {
    if (!principal.atMost().allowsVersions()) {
      throw deniedByToken("the token is read-only");
    }
  }

  /**
   * Checks that the user may later remove the versions that they add.
   *
   * @throws NotAllowedException if the user's token or SSH key is append-only
   */
  public void requireRetention() throws NotAllowedException {
    if (principal.atMost().right() != AccessRight.ADMIN) {
      throw new NotAllowedException(
          "the token or SSH key is append-only, so it cannot remove old backups; remove the"
              + " retention settings for this store, and apply retention on its host");
    }
  }

  /**
   * Checks that the user may create an image whose name is not known yet.
   *
   * @throws NotAllowedException if the user's token is read-only or limited to specific images
   */
  public void requireNewImages() throws NotAllowedException {
    requireSending();
    if (!principal.atMost().images().isEmpty()) {
      throw deniedByToken("the token is limited to specific images and cannot create new ones");
    }
  }

  /**
   * Checks that the user may change their own data other than images.
   *
   * @throws NotAllowedException if the user's token is restricted
   */
  public void requireUnrestricted() throws NotAllowedException {
    if (principal.isLimited()) {
      throw deniedByToken("an unrestricted token is required");
    }
  }

  private boolean mayHaveLiveImages() {
    return !principal.isLimited();
  }

  /**
   * Checks that the user may create live images.
   *
   * @throws NotAllowedException if the user's token is restricted
   */
  public void requireLiveImages() throws NotAllowedException {
    if (!mayHaveLiveImages()) {
      throw deniedByToken("live images require an unrestricted token");
    }
  }

  private static NotAllowedException deniedByToken(String why) {
    return new NotAllowedException("your token does not permit this operation: " + why);
  }

  /**
   * Checks that the user may run store-wide operations.
   *
   * @throws NotAllowedException if the user is not an administrator
   */
  public void requireAdministrator() throws NotAllowedException {
    if (!principal.administrator()) {
      throw new NotAllowedException("only administrators may run store-wide operations");
    }
    if (principal.isLimited()) {
      throw deniedByToken(
          "operations that affect all users require an unrestricted administrator token");
    }
  }

  /**
   * Checks that the user may see store-wide statistics.
   *
   * @throws NotAllowedException if the user may not see all images
   */
  public void requireOverview() throws NotAllowedException {
    if (!seesAll()) {
      throw principal.administrator()
          ? deniedByToken("the token is limited to specific images")
          : new NotAllowedException("only administrators may see information about all images");
    }
  }

  /**
   * Checks that the user may view or change an account, such as its password.
   *
   * @param name the account's user name
   * @throws NotAllowedException if it is another user's account and the caller is not an
   *     administrator
   */
  public void requireUser(String name) throws NotAllowedException {
    if (!principal.administrator() && !principal.name().equals(name)) {
      throw new NotAllowedException("only administrators may act on behalf of another user");
    }
    if (principal.isLimited()) {
      throw deniedByToken("managing passwords and tokens requires an unrestricted token");
    }
  }

  /**
   * Checks the permission to add versions, ignoring locks.
   *
   * @param name the image name
   * @param image null for a new image
   * @throws LibraryException if the user lacks the permission
   */
  public void requireAdding(String name, @Nullable Image image) throws LibraryException {
    if (!principal.atMost().allowsVersions(name)) {
      throw deniedByToken("the token has no write access to image '" + name + "'");
    }
    if (image == null) {
      return;
    }
    if (!maySee(image)) {
      throw nameTaken(name);
    }
    if (!isGranted(AccessRight.WRITE, image.owner(), image.details())) {
      throw missingPermission(AccessRight.WRITE, image);
    }
  }

  /**
   * Checks that the user may add a version now.
   *
   * @param name the image name
   * @param image null for a new image
   * @throws LibraryException if the user lacks the permission or the image is locked
   */
  public void requireCheckIn(String name, @Nullable Image image) throws LibraryException {
    requireAdding(name, image);
    if (image == null) {
      return;
    }
    ImageLock lock = image.details().lock();
    if (lock == null || !lock.holderMayCommit() || !lock.holder().equals(principal.name())) {
      requireUnlocked(image, "to allow new versions");
    }
  }

  /**
   * The initial access list of an image that the user creates. That of an OpenStack project is
   * empty, because only administrators make images public.
   *
   * @param defaultAccess 1 if all users may read it, 2 if they may also write to it
   */
  public List<AccessGrant> initialAccess(int defaultAccess) {
    return switch (ProjectNames.isProject(principal.name()) ? 0 : defaultAccess) {
      case 1 -> List.of(new AccessGrant(EVERYBODY, AccessRight.READ));
      case 2 -> List.of(new AccessGrant(EVERYBODY, AccessRight.WRITE));
      default -> List.of();
    };
  }

  /**
   * The error for an unavailable name. It is the same for every cause, so that it reveals nothing.
   */
  public static LibraryException nameTaken(String name) {
    return new LibraryException(
        "the name '" + name + "' belongs to another image (existing or removed); choose another");
  }

  /**
   * Checks that the user may remove versions.
   *
   * @throws LibraryException if the user lacks the permission or the image is locked
   */
  public void requireRemoval(Image image) throws LibraryException {
    require(AccessRight.ADMIN, image);
    requireUnlocked(image, "to allow changes");
  }

  /**
   * Checks a permission before any other change to an image.
   *
   * @throws NotAllowedException if the user lacks the permission
   */
  public void require(AccessRight needed, Image image) throws NotAllowedException {
    if (!has(needed, image)) {
      throw isGranted(needed, image.owner(), image.details())
          ? deniedByToken(
              (principal.atMost().allowsVersions(image.name())
                      ? "the token can only read"
                          + (principal.atMost().mayRelease() ? ", add and release" : " and add")
                          + " versions of image '"
                      : "the token cannot change image '")
                  + image.name()
                  + "'")
          : missingPermission(needed, image);
    }
  }

  /** Whether the user may choose an image's default version. */
  public boolean mayRelease(Image image) {
    return has(AccessRight.WRITE, image)
        || (principal.atMost().mayRelease()
            && maySee(image)
            && mayAdd(image.name(), image.owner(), image.details()));
  }

  /** Checks {@link #mayRelease}. */
  public void requireRelease(Image image) throws NotAllowedException {
    if (!mayRelease(image)) {
      require(AccessRight.WRITE, image);
    }
  }

  /** Checks that the user may open their images to readers who have not logged in. */
  public void requirePublishing() throws NotAllowedException {
    if (isProjectUser()) {
      throw new NotAllowedException(
          "only administrators may publish the images of an OpenStack project");
    }
  }

  /** Checks that the user may manage an image's publications, which no access list can grant. */
  public void requireOwner(Image image) throws NotAllowedException {
    if (!principal.administrator() && !principal.name().equals(image.owner())) {
      throw new NotAllowedException(
          "only the image's owner or an administrator may perform this operation");
    }
    require(AccessRight.ADMIN, image);
  }

  private NotAllowedException missingPermission(AccessRight needed, Image image) {
    String permission = needed == AccessRight.WRITE ? "write" : "admin";
    return new NotAllowedException(
        "you need '"
            + permission
            + "' permission on image '"
            + image.name()
            + "'; its owner "
            + image.owner()
            + " can grant it with: intarsia access "
            + image.name()
            + " --grant "
            + principal.name()
            + ":"
            + permission);
  }

  /**
   * Checks that the user may unlock an image: the lock's holder and users with {@code admin}
   * permission may.
   */
  public void requireUnlocking(Image image) throws LibraryException {
    ImageLock lock = image.details().lock();
    boolean isHolder = lock == null || lock.holder().equals(principal.name());
    require(isHolder ? AccessRight.WRITE : AccessRight.ADMIN, image);
  }

  private static void requireUnlocked(Image image, String effect) throws LibraryException {
    if (image.locked()) {
      throw new LibraryException(
          "image '"
              + image.name()
              + "' is locked"
              + holder(image.details().lock())
              + "; run 'intarsia unlock "
              + image.name()
              + "' "
              + effect);
    }
  }

  private static String holder(@Nullable ImageLock lock) {
    if (lock == null) {
      return "";
    }
    return " by " + lock.holder() + (lock.reason() == null ? "" : " (" + lock.reason() + ")");
  }
}
