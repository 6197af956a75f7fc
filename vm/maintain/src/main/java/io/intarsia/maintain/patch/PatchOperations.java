package io.intarsia.maintain.patch;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.bytes.IoFunction;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.agent.ProgramLog;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.packages.filter.FindingFilter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The existing operations that {@code patch} connects. Each new version is a candidate, and is
 * stored together with its step. Only a {@link BadChangeException} says anything against an update.
 * Several threads call them, each for another image.
 */
public interface PatchOperations {
  /** The image's latest download, or null if it has none from a source that the user trusts. */
  @Nullable ImageReference lastDownload(String image) throws IOException;

  /** Why the image has a download, but no {@link #lastDownload}; empty if that is not so. */
  List<Gap> upstreamGaps(String image) throws IOException;

  /** Stores the source of the {@link #lastDownload} again if it has changed. */
  void refresh(String image) throws IOException;

  /** An option that cannot be saved, but may decide whether an update passes. Names are stored. */
  enum Setting {
    ENV,
    BIND,
    ALLOW_ADDRESS,
    ALLOW_INCOMPLETE,
    BACKEND,
    TIMEOUT
  }

  /**
   * Those that differ from their defaults for a version. Whoever can read the store can test
   * guesses against these texts, so they must hide any secret.
   */
  Map<Setting, String> settings(ImageReference version) throws IOException;

  boolean isDownload(ImageReference version) throws IOException;

  /**
   * @param conflicts the files and packages that could not be merged
   */
  record Rebased(ImageReference version, List<String> conflicts, List<Gap> gaps) {}

  /**
   * Falls back to the base's packages alone if the image's repositories fail.
   *
   * @param oldBase null for the version of the base from which the image is derived
   */
  Rebased rebase(
      ImageReference version,
      @Nullable ImageReference oldBase,
      ImageReference newBase,
      VersionStatus.PatchStep step,
      ProgramLog log)
      throws IOException;

  /** {@code NAME VERSION} for each installed package. */
  Set<String> packages(ImageReference version) throws IOException;

  /** Why the packages of a version cannot be upgraded. */
  Optional<String> unsupported(ImageReference version) throws IOException;

  /**
   * @param changes {@code NAME VERSION} or {@code NAME removed} for each package
   * @param version null if there were no changes, or if they were declined
   */
  record Upgraded(
      List<String> changes, List<Omission> omissions, @Nullable ImageReference version) {}

  /**
   * @param isWithdrawn whether a {@code NAME VERSION} must not be installed
   * @param begin gets the changes, if there are any, and returns the step, or nothing to decline
   */
  Upgraded upgrade(
      ImageReference version,
      PatchOptions options,
      Predicate<String> isWithdrawn,
      IoFunction<List<String>, Optional<VersionStatus.PatchStep>> begin,
      ProgramLog log)
      throws IOException;

  /**
   * Runs a shell command in a version, and returns the result; null if nothing was written.
   *
   * @param trust that of whoever has chosen the command
   */
  @Nullable ImageReference run(
      ImageReference version,
      String command,
      VersionTrust trust,
      VersionStatus.PatchStep step,
      ProgramLog log)
      throws IOException;

  /** Those of the paths in which two versions differ. */
  List<String> changed(List<String> paths, ImageReference before, ImageReference after)
      throws IOException;

  /** If a feed is unavailable, the scan is incomplete, and has that among its gaps. */
  VersionScan scan(ImageReference version, FindingFilter filter) throws IOException;

  /**
   * @param hostFault why the host may have caused what is wrong with the result; or null
   */
  record Booted(
      VersionStatus.Boot boot, @Nullable String hostFault, String console, String testOutput) {}

  /**
   * @param previous the release that the version is to replace; null if it is that release
   * @param test a shell command to run in the guest, or null
   * @param firmware null to detect it
   */
  Booted boot(
      @Nullable ImageReference previous,
      ImageReference version,
      @Nullable String test,
      @Nullable Firmware firmware)
      throws IOException;

  /** The text of an error for the user, without passwords. */
  String message(IOException error);
}
