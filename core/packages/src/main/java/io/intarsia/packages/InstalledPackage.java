package io.intarsia.packages;

import org.jspecify.annotations.Nullable;

/**
 * A package that is installed in a system, as its package manager states it.
 *
 * @param manager {@code dpkg}, {@code rpm}, {@code apk}, {@code pacman}, {@code opkg}, {@code
 *     windows}, {@code python}, {@code node}, {@code java}, {@code ruby} or {@code go}
 * @param version in the manager's own form, with epoch and revision; "" where none is stated
 * @param architecture as the manager names it, or "" where it names none
 * @param source name of the source package where it differs, or null
 * @param sourceVersion where it differs from the version, or null
 * @param section group of packages, such as {@code database}, or null
 * @param licence as the package states it, or null
 * @param path of the file that says all this, in its file system
 * @param otherSystem the system that it belongs to; null for {@link InstalledSoftware#system}
 * @param origin null if no package manager of the system says where it comes from
 * @param archive details of a Java library, or null
 */
public record InstalledPackage(
    String manager,
    String name,
    String version,
    String architecture,
    @Nullable String source,
    @Nullable String sourceVersion,
    @Nullable String section,
    @Nullable String licence,
    String path,
    @Nullable OtherSystem otherSystem,
    @Nullable PackageOrigin origin,
    @Nullable ArchiveDetails archive) {

  /** A package of which only the name and version are known. */
  public static InstalledPackage of(String manager, String name, String version) {
    return new InstalledPackage(
        manager, name, version, "", null, null, null, null, "", null, null, null);
  }

  public InstalledPackage withName(String other) {
    return new InstalledPackage(
        manager,
        other,
        version,
        architecture,
        source,
        sourceVersion,
        section,
        licence,
        path,
        otherSystem,
        origin,
        archive);
  }

  public InstalledPackage withLicence(@Nullable String other) {
    return new InstalledPackage(
        manager,
        name,
        version,
        architecture,
        source,
        sourceVersion,
        section,
        other,
        path,
        otherSystem,
        origin,
        archive);
  }

  public InstalledPackage withPath(String other) {
    return new InstalledPackage(
        manager,
        name,
        version,
        architecture,
        source,
        sourceVersion,
        section,
        licence,
        other,
        otherSystem,
        origin,
        archive);
  }

  public InstalledPackage withSystem(OtherSystem other) {
    return new InstalledPackage(
        manager,
        name,
        version,
        architecture,
        source,
        sourceVersion,
        section,
        licence,
        path,
        other,
        origin,
        archive);
  }

  public InstalledPackage withOrigin(@Nullable PackageOrigin other) {
    return new InstalledPackage(
        manager,
        name,
        version,
        architecture,
        source,
        sourceVersion,
        section,
        licence,
        path,
        otherSystem,
        other,
        archive);
  }

  public InstalledPackage withArchive(@Nullable ArchiveDetails other) {
    return new InstalledPackage(
        manager,
        name,
        version,
        architecture,
        source,
        sourceVersion,
        section,
        licence,
        path,
        otherSystem,
        origin,
        other);
  }

  public PackageOrigin.Publisher publisher() {
    return origin == null ? PackageOrigin.Publisher.UNKNOWN : origin.publisher();
  }

  public @Nullable String vendor() {
    return origin == null ? null : origin.vendor();
  }

  public @Nullable String moduleStream() {
    return origin == null ? null : origin.moduleStream();
  }

  public @Nullable String owner() {
    return origin == null ? null : origin.owner();
  }

  /** The path, which for another system begins with that system's partition and a colon. */
  public String location() {
    return otherSystem == null ? path : otherSystem.partition() + ":" + path;
  }

  /** The {@link #location}, followed by {@code !/} and the nested archive if there is one. */
  public String fullLocation() {
    return archive == null || archive.entry().isEmpty()
        ? location()
        : location() + "!/" + archive.entry();
  }
}
