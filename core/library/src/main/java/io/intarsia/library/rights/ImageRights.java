package io.intarsia.library.rights;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a user may do with images. Every service asks here, and no front end decides. An
 * administrator and the owner of an image have all rights to it, others those that its access list
 * gives to them or to one of their groups. A lock holds for all of them.
 *
 * @param principal the user
 */
public record ImageRights(Principal principal) {
  /** The subject in access lists that means all users. */
  public static final String EVERYBODY = "@everybody";

  /** Whether the user may know of the image and read its versions. */
  public boolean mayRead(Image image) {
    return has(AccessRight.READ, image);
  }

  /** Whether the user has a right, or one that includes it. */
  public boolean has(AccessRight needed, Image image) {
    return has(needed, image.name(), image.owner(), image.details());
  }

  /** The same of an image by what its line in lists says. */
  public boolean has(AccessRight needed, String image, String owner, ImageDetails details) {
    if (isOfService(image)) {
      return principal.name().equals(image);
    }
    return principal.atMost().allows(needed, image) && isGiven(needed, owner, details);
  }

  /**
   * Whether the user may add versions to an image that is not locked.
   *
   * @param image its name
   */
  public boolean mayAdd(String image, String owner, ImageDetails details) {
    return principal.atMost().allowsVersions(image) && isGiven(AccessRight.WRITE, owner, details);
  }

  /** Whether the user may know of all images, and of what concerns the whole store. */
  public boolean seesAll() {
    return principal.administrator() && principal.atMost().images().isEmpty();
  }

  /**
   * Whether an image belongs to a part of the program, which is a user of the same name. Nobody
   * else sees it.
   */
  public static boolean isOfService(String image) {
    return image.startsWith(".");
  }

  /**
   * Asked before a version is stored under a name.
   *
   * @throws LibraryException if no image can have the name
   */
  public void requireName(String image) throws LibraryException {
    if (!isOfService(image) || !principal.name().equals(image)) {
      ImageReference.checkName(image);
    }
  }

  private boolean isGiven(AccessRight needed, String owner, ImageDetails details) {
    if (principal.administrator() || principal.name().equals(owner)) {
      return true;
    }
    for (Map.Entry<String, AccessRight> entry : details.access().entrySet()) {
      if (entry.getValue().includes(needed) && isMeant(entry.getKey())) {
        return true;
      }
    }
    return false;
  }

  private boolean isMeant(String subject) {
    return subject.startsWith("@")
        ? subject.equals(EVERYBODY) || principal.groups().contains(subject.substring(1))
        : subject.equals(principal.name());
  }

  /** Whether the user may know of a version's image and read it. */
  public boolean mayRead(Catalog catalog, VersionId version) throws IOException {
    Image image = catalog.image(version.imageId());
    return image != null && mayRead(image);
  }

  /**
   * Whether the user may read what an image manifest names: that of a version of an image that the
   * user may read, removed or not, or one that a live image of the user stands on.
   *
   * @param manifest fingerprint, 32 bytes
   */
  public boolean mayRead(Catalog catalog, byte[] manifest) throws IOException {
    if (principal.administrator() && !principal.isLimited()) {
      return true;
    }
    for (LiveEntry live : catalog.liveImages()) {
      LiveBase base = live.base();
      if (base != null && Arrays.equals(base.manifest(), manifest) && mayUse(live)) {
        return true;
      }
    }
    for (Image image : catalog.images()) {
      if (mayRead(image)) {
        for (Version version : catalog.versions(image.id(), true)) {
          if (Arrays.equals(version.manifest(), manifest)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** Whether the user may know of a live image, and do everything with it. */
  public boolean mayUse(LiveEntry live) {
    return mayUse(live.owner());
  }

  /** The same of a live image, which may be discarded, by its owner. */
  public boolean mayUse(String ownerOfLiveImage) {
    return mayHaveLiveImages()
        && (principal.administrator() || principal.name().equals(ownerOfLiveImage));
  }

  /**
   * Whether the user may know of work on an image, by whoever asked for it. A token for some images
   * sees that on these alone.
   *
   * @param needed {@code WRITE} to break it off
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
   * Whether the user may go on with a file that was sent for a check-in.
   *
   * @param images that the sender's token was for; empty for all
   */
  public boolean mayUpload(String owner, Set<String> images) {
    Set<String> own = principal.atMost().images();
    return mayUse(owner)
        || (principal.name().equals(owner)
            && principal.atMost().allowsVersions()
            && (own.isEmpty() || (!images.isEmpty() && own.containsAll(images))));
  }

  /**
   * Asked before the store takes anything that is going to be a version.
   *
   * @throws NotAllowedException if the user came with a token that may only read
   */
  public void requireSending() throws NotAllowedException {
    if (!principal.atMost().allowsVersions()) {
      throw beyondToken("it is read-only");
    }
  }

  /**
   * Asked before an image is begun whose name follows only later.
   *
   * @throws NotAllowedException if the user came with a token that may only read, or is for others
   */
  public void requireNewImages() throws NotAllowedException {
    requireSending();
    if (!principal.atMost().images().isEmpty()) {
      throw beyondToken("it is limited to specific images and cannot create new ones");
    }
  }

  /**
   * Asked before something of the user changes that is no image.
   *
   * @throws NotAllowedException if the user came with a limited token
   */
  public void requireAllRights() throws NotAllowedException {
    if (principal.isLimited()) {
      throw beyondToken("an unrestricted token is required");
    }
  }

  private boolean mayHaveLiveImages() {
    return !principal.isLimited();
  }

  /**
   * Asked before a live image is made.
   *
   * @throws NotAllowedException if the user came with a token that is not for that
   */
  public void requireLiveImages() throws NotAllowedException {
    if (!mayHaveLiveImages()) {
      throw beyondToken("live images require an unrestricted token");
    }
  }

  private static NotAllowedException beyondToken(String why) {
    return new NotAllowedException("your token does not allow that: " + why);
  }

  /**
   * Asked before anything is done that concerns the whole store.
   *
   * @throws NotAllowedException if the user is no administrator
   */
  public void requireAdministrator() throws NotAllowedException {
    if (!principal.administrator()) {
      throw new NotAllowedException(
          "only administrators may do that, because it affects the images of all users");
    }
    if (principal.isLimited()) {
      throw beyondToken(
          "operations that affect all users require an unrestricted administrator token");
    }
  }

  /**
   * Asked before figures of the whole store are shown.
   *
   * @throws NotAllowedException if the user may not know of all images
   */
  public void requireOverview() throws NotAllowedException {
    if (!seesAll()) {
      throw principal.administrator()
          ? beyondToken("it is limited to specific images, but this operation covers all images")
          : new NotAllowedException("only administrators may see information about all images");
    }
  }

  /**
   * Asked before something of a user is shown or changed that is no image, such as the password.
   *
   * @param name of the user
   * @throws NotAllowedException if it is another one, unless an administrator asks
   */
  public void requireUser(String name) throws NotAllowedException {
    if (!principal.administrator() && !principal.name().equals(name)) {
      throw new NotAllowedException("only administrators may do that for other users");
    }
    if (principal.isLimited()) {
      throw beyondToken("managing passwords and tokens requires an unrestricted token");
    }
  }

  /**
   * Asks for the right to add versions, whether the image is locked or not.
   *
   * @param name of the image
   * @param image null for one that is new
   * @throws LibraryException if the user lacks the right
   */
  public void requireAdding(String name, @Nullable Image image) throws LibraryException {
    if (!principal.atMost().allowsVersions(name)) {
      throw beyondToken("it may not write to image '" + name + "'");
    }
    if (image == null) {
      return;
    }
    if (!mayRead(image)) {
      throw nameTaken(name);
    }
    if (!isGiven(AccessRight.WRITE, image.owner(), image.details())) {
      throw lacking(AccessRight.WRITE, image);
    }
  }

  /**
   * Asked before a version is added.
   *
   * @param name of the image
   * @param image null for one that is new
   * @throws LibraryException if the image takes no new versions from this user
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
   * The access list that a new image begins with.
   *
   * @param accessOfAll 1 if all users may read it, 2 if they may also write to it
   */
  public static List<AccessGrant> accessOfNew(int accessOfAll) {
    return switch (accessOfAll) {
      case 1 -> List.of(new AccessGrant(EVERYBODY, AccessRight.READ));
      case 2 -> List.of(new AccessGrant(EVERYBODY, AccessRight.WRITE));
      default -> List.of();
    };
  }

  /** Says the same of all names that cannot be had. */
  public static LibraryException nameTaken(String name) {
    return new LibraryException(
        "the name '"
            + name
            + "' belongs to another image (possibly one whose versions have all been removed);"
            + " choose another name");
  }

  /**
   * Asked before versions are removed.
   *
   * @throws LibraryException if the image keeps its versions
   */
  public void requireRemoval(Image image) throws LibraryException {
    require(AccessRight.ADMIN, image);
    requireUnlocked(image, "to allow changes");
  }

  /**
   * Asked before anything else of an image changes.
   *
   * @throws NotAllowedException if the user lacks the right
   */
  public void require(AccessRight needed, Image image) throws NotAllowedException {
    if (!has(needed, image)) {
      throw isGiven(needed, image.owner(), image.details())
          ? beyondToken(
              (principal.atMost().allowsVersions(image.name())
                      ? "it may only read and add versions of image '"
                      : "it may not change image '")
                  + image.name()
                  + "'")
          : lacking(needed, image);
    }
  }

  private NotAllowedException lacking(AccessRight needed, Image image) {
    String right = needed == AccessRight.WRITE ? "write" : "admin";
    return new NotAllowedException(
        "you need '"
            + right
            + "' permission on image '"
            + image.name()
            + "'; its owner "
            + image.owner()
            + " can grant it with: intarsia access "
            + image.name()
            + " --grant "
            + principal.name()
            + ":"
            + right);
  }

  /**
   * Asked before an image is unlocked. The holder of the lock may do that, and users with the right
   * {@code admin}.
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
