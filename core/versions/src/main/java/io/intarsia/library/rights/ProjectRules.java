package io.intarsia.library.rights;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.Image;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.release.UnreleasedIndex;
import java.io.IOException;
import java.util.Objects;

/**
 * What OpenStack reserves for administrators, even on a project's own images. Every record is
 * checked before it is committed, so these rules hold on all routes.
 */
public record ProjectRules(ImagePermissions permissions, CloudCatalog cloud) {
  /** Throws {@link NotAllowedException} if the user's role does not permit a change. */
  public void check(CatalogChange change) throws IOException {
    if (!permissions.isProjectUser()) {
      return;
    }
    requireAdmitted(change);
    switch (change) {
      case CatalogChange.AccessChanged changed -> {
        for (AccessGrant grant : changed.grants()) {
          check(grant);
        }
      }
      case CatalogChange.OwnerChanged _ -> throw reserved("change the owner of an image");
      case CatalogChange.VersionAdded added -> {
        Image image = cloud.catalog().image(added.id().imageId());
        if (image != null && image.chosenDefault() == null) {
          checkNewDefault(image);
        }
      }
      case CatalogChange.DefaultSet set -> {
        Image image = cloud.catalog().image(set.imageId());
        if (image != null
            && !set.isFallback()
            && (set.releasesVersion() || !Objects.equals(set.number(), image.defaultVersion()))) {
          checkNewDefault(image);
        }
      }
      case CatalogChange.VersionRemoved removed -> {
        // The next patch would start from another version, but inherit this one's visibility.
        Image image = cloud.catalog().image(removed.id().imageId());
        if (image != null
            && image.versionCount() > 1
            && Objects.equals(image.defaultVersion(), removed.id().number())
            && isPublic(image)) {
          throw reserved(
              "remove the default version of a public image; use 'openstack image delete'");
        }
      }
      case CatalogChange.OptionsSaved saved -> {
        // They decide what an administrator's patch releases.
        Image image = cloud.catalog().image(saved.imageId());
        if (image != null && isPublic(image)) {
          throw reserved("change the saved options of a public image");
        }
      }
      case CatalogChange.VersionUndeleted undeleted -> {
        // The version may have been public, whatever the others are now.
        Image image = cloud.catalog().image(undeleted.id().imageId());
        if (image != null && isOpenToAll(image)) {
          throw reserved("undelete versions of a public or community image");
        }
      }
      default -> {}
    }
  }

  /** Refuses what {@code access.default write} allows to accounts. */
  private void requireAdmitted(CatalogChange change) throws IOException {
    long id =
        switch (change) {
          case CatalogChange.VersionAdded added -> added.id().imageId();
          case CatalogChange.DefaultSet set -> set.imageId();
          case CatalogChange.ImageDescribed described -> described.imageId();
          case CatalogChange.ImageLabeled labeled -> labeled.imageId();
          case CatalogChange.ImageLocked locked -> locked.imageId();
          case CatalogChange.OptionsSaved saved -> saved.imageId();
          default -> 0;
        };
    Image image = cloud.catalog().image(id);
    if (image != null
        && new ReadableVersions(permissions, cloud.catalog(), cloud, new UnreleasedIndex())
            .excludes(image)) {
      throw reserved("change an image that is not shared with their project");
    }
  }

  private static void check(AccessGrant grant) throws NotAllowedException {
    if (grant.right() != null && grant.subject().startsWith("@")) {
      throw reserved("make an image public or share it with a group");
    }
    if (grant.right() != null && grant.right() != AccessRight.READ) {
      throw reserved("grant more than 'read' permission");
    }
  }

  /** A new default version would inherit the visibility, with bytes that nobody has reviewed. */
  private void checkNewDefault(Image image) throws IOException {
    if (isPublic(image)) {
      throw reserved(
          "change the default version of the public image '"
              + image.name()
              + "'; add your version with --keep-default, and ask an administrator to run 'intarsia default'");
    }
  }

  private boolean isPublic(Image image) throws IOException {
    // With 'access.default write', a project must not replace what all accounts use either.
    boolean isOwner = image.owner().equals(permissions.principal().name());
    return isOpenToAll(image)
        && (!cloud.exists()
            || cloud.isPublic(image)
            || (!isOwner && cloud.hasDefaultAccess(image)));
  }

  private static boolean isOpenToAll(Image image) {
    return image.details().access().containsKey(ImagePermissions.EVERYBODY);
  }

  private static NotAllowedException reserved(String action) {
    return new NotAllowedException("in OpenStack, only administrators may " + action);
  }
}
