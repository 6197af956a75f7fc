package io.intarsia.server.glance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the manual promises about a cloud's images. It uses none of the product's code.
 *
 * <p>An audience is {@code public}, {@code community} or a set of member projects. Where the manual
 * only limits it, the model holds a lower and an upper bound until the test has seen the result.
 */
final class CloudModel {
  static final List<String> PROJECTS = List.of("one", "two", "three");
  static final String PUBLIC = "public";
  static final String COMMUNITY = "community";

  final List<Image> images = new ArrayList<>();
  final Set<String> deletedIds = new HashSet<>();

  List<Version> versions() {
    return images.stream().flatMap(image -> image.versions.stream()).toList();
  }

  List<Offer> offers() {
    return versions().stream().map(version -> version.offer).filter(Objects::nonNull).toList();
  }

  void remove(Version version) {
    version.isPresent = false;
    if (version.offer != null) {
      deletedIds.add(version.offer.id);
      version.offer = null;
    }
    if (version.equals(version.image.pinned)) {
      version.image.pinned = null;
    }
  }

  /** A library image. */
  static final class Image {
    final List<Version> versions = new ArrayList<>();

    /** The sum of the audiences that were ever chosen for its versions. */
    final Set<String> everAdmitted = new HashSet<>();

    String name;
    String owner;
    @Nullable Version pinned;

    /** Whether it may have candidates or withdrawn versions. */
    boolean wasPinned;

    Image(String name, String owner) {
      this.name = name;
      this.owner = owner;
    }

    List<Version> present() {
      return versions.stream().filter(version -> version.isPresent).toList();
    }

    List<Offer> offers() {
      return versions.stream().map(version -> version.offer).filter(Objects::nonNull).toList();
    }

    @Nullable Version byDefault() {
      return pinned != null || present().isEmpty() ? pinned : present().getLast();
    }

    /** The model has no release states, so it cannot predict the default after such a removal. */
    boolean removalDependsOnStates(Version version) {
      return wasPinned && version.equals(byDefault());
    }

    Version add(String marker, byte[] bytes) {
      versions.add(new Version(this, versions.size() + 1, marker, bytes));
      return versions.getLast();
    }

    /** Offers the default version if it differs from the previous one. */
    void followDefault(@Nullable Version previous, boolean isByMember) {
      Version next = byDefault();
      if (next == null || next.equals(previous)) {
        return;
      }
      Offer predecessor = previous == null ? null : previous.offer;
      boolean isRegular =
          predecessor != null && Boolean.FALSE.equals(predecessor.isHidden) && !next.wasOffered;
      offers().forEach(offer -> offer.isHidden = true);
      Offer offer = next.offer;
      if (offer != null) {
        offer.isHidden = offer.wasEverListed ? Boolean.FALSE : null;
        return;
      }
      boolean followsRemoval = versions.stream().anyMatch(version -> version.wasOffered);
      offer = next.enterCloud();
      if (predecessor != null && isRegular) {
        offer.setAudience(predecessor.atMost);
        offer.isActive = predecessor.isActive;
        offer.hasOwnAccess = predecessor.hasOwnAccess;
        offer.tags = predecessor.tags;
      } else if (followsRemoval) {
        offer.atMost.addAll(everAdmitted);
        offer.isActive = null;
        offer.isHidden = null;
        offer.tags = null;
      }
      if (isByMember) {
        offer.atMost.remove(PUBLIC);
      }
    }

    /**
     * {@code access --grant}, which must not open a hidden image whose access was set in OpenStack.
     */
    void grant(String audience) {
      everAdmitted.add(audience);
      for (Offer offer : offers()) {
        boolean isDefault = offer.version.equals(byDefault());
        boolean wasOpen = offer.admitsAll();
        if (isDefault || !offer.hasOwnAccess || Objects.requireNonNull(byDefault()).offer == null) {
          offer.atMost.add(audience);
          if (audience.equals(PUBLIC) && !wasOpen) {
            offer.atLeast.clear();
          }
        }
        if (isDefault && !wasOpen) {
          offer.atLeast.add(audience);
        }
      }
    }

    /** {@code access --revoke}, which applies to all versions. */
    void revoke(String audience) {
      Set<String> ended = audience.equals(PUBLIC) ? Set.of(PUBLIC, COMMUNITY) : Set.of(audience);
      for (Offer offer : offers()) {
        if (audience.equals(PUBLIC) && offer.admitsAll()) {
          offer.atMost.addAll(everAdmitted); // its members remain
        }
        offer.atLeast.removeAll(ended);
        offer.atMost.removeAll(ended);
      }
    }
  }

  /** A version. Its marker is the name of a file and a package that only it has. */
  static final class Version {
    final Image image;
    final int number;
    final String marker;
    final byte[] bytes;
    String manifest = "";
    boolean isPresent = true;
    boolean mayBeFreed;
    boolean wasOffered;
    boolean isUsed;
    @Nullable Offer offer;

    private Version(Image image, int number, String marker, byte[] bytes) {
      this.image = image;
      this.number = number;
      this.marker = marker;
      this.bytes = bytes;
    }

    Offer enterCloud() {
      wasOffered = true;
      offer = new Offer(this);
      return offer;
    }

    /** A version outside the cloud, even a removed one, is known only to its owner. */
    boolean isOpenTo(String project) {
      return offer == null
          ? project.equals(image.owner)
          : offer.isShownTo(project) && Boolean.TRUE.equals(offer.isActive);
    }

    @Override
    public String toString() {
      return image.name + "@" + number;
    }
  }

  /** An OpenStack image. An empty ID, like a null, is not known until the test has seen it. */
  static final class Offer {
    final Version version;
    final Set<String> atLeast = new HashSet<>();
    final Set<String> atMost = new HashSet<>();
    String id = "";
    @Nullable Boolean isActive = true;
    @Nullable Boolean isHidden = false;
    @Nullable Object tags = List.of();
    boolean wasEverListed;
    boolean hasOwnAccess;

    private Offer(Version version) {
      this.version = version;
    }

    void setAudience(Set<String> audience) {
      for (Set<String> bound : List.of(atLeast, atMost)) {
        bound.clear();
        bound.addAll(audience);
      }
      version.image.everAdmitted.addAll(audience);
    }

    boolean admitsAll() {
      return atMost.contains(PUBLIC) || atMost.contains(COMMUNITY);
    }

    boolean isShownTo(String project) {
      return project.equals(version.image.owner) || admitsAll() || atMost.contains(project);
    }
  }
}
