package io.intarsia.packages.rpm;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.PackageOrigin.Publisher;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.PackagedFile;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A package in rpm's database. */
public final class RpmPackage {
  private static final int NAME = 1000;
  private static final int VERSION = 1001;
  private static final int RELEASE = 1002;
  private static final int EPOCH = 1003;
  private static final int DESCRIPTION = 1005;
  private static final int VENDOR = 1011;
  private static final int LICENSE = 1014;
  private static final int GROUP = 1016;
  private static final int ARCHITECTURE = 1022;
  private static final int SOURCE_PACKAGE = 1044;
  private static final int ORIGINAL_BASE_NAMES = 1120;
  private static final int PAYLOAD_COMPRESSOR = 1125;
  private static final int MODULE = 5096;

  private final RpmHeader header;
  private final String name;

  RpmPackage(byte[] bytes) throws InvalidFileException {
    this.header = new RpmHeader(bytes);
    String found = header.text(NAME);
    if (found == null) {
      throw new InvalidFileException("a package has no name");
    }
    this.name = found;
  }

  private String text(int tag) {
    return Objects.requireNonNullElse(header.text(tag), "");
  }

  public String name() {
    return name;
  }

  /** {@code [EPOCH:]VERSION-RELEASE} */
  public String version() {
    String epoch = header.text(EPOCH);
    return (epoch == null ? "" : epoch + ":") + versionAndRelease();
  }

  private String versionAndRelease() {
    return text(VERSION) + "-" + text(RELEASE);
  }

  public String architecture() {
    return text(ARCHITECTURE);
  }

  /** {@code NAME-[EPOCH:]VERSION-RELEASE.ARCH} */
  public String nevra() {
    return name + "-" + version() + "." + architecture();
  }

  /** The SHA-256 of the header as built, which identifies a build; empty if rpm has not kept it. */
  public String headerDigest() throws InvalidFileException {
    return header.entry(RpmHeader.IMMUTABLE_REGION) == null
        ? ""
        : HexFormat.of().formatHex(MessageDigests.sha256().digest(header.immutableRegion()));
  }

  /** {@code MODULE:STREAM}, or null if the package is not part of a module. */
  public @Nullable String moduleStream() {
    return stream(header.text(MODULE));
  }

  public String vendor() {
    return text(VENDOR);
  }

  /** The file name of the source package. */
  public String sourcePackage() {
    return text(SOURCE_PACKAGE);
  }

  /** Whether this is not a package but a public key, which rpm stores in the same way. */
  public boolean isKey() {
    return name.equals("gpg-pubkey");
  }

  /** The description, one character per byte. That of a key is the key in ASCII armor. */
  public String description() throws InvalidFileException {
    return header.strings(DESCRIPTION).stream().findFirst().orElse("");
  }

  /** Whether it was installed with {@code --prefix} or {@code --relocate}. */
  public boolean isRelocated() {
    return header.entry(ORIGINAL_BASE_NAMES) != null;
  }

  /** Such as {@code zstd}. */
  public String payloadCompressor() {
    return Objects.requireNonNullElse(header.text(PAYLOAD_COMPRESSOR), "gzip");
  }

  /** The files, in the order of the header. */
  public List<RpmFile> files() throws InvalidFileException {
    return RpmFile.all(header);
  }

  List<PackagedFile> filesNamed(Set<String> names) throws InvalidFileException {
    return RpmFile.named(header, names);
  }

  public List<RpmDependency> dependencies(RpmDependency.Kind kind) throws InvalidFileException {
    return RpmDependency.all(header, kind);
  }

  /** The start of a package file with the original header and signature, up to the payload. */
  public byte[] preamble() throws InvalidFileException {
    return RpmPreamble.of(header);
  }

  InstalledPackage summary() {
    Source source = Source.of(sourcePackage());
    String group = header.text(GROUP);
    return new InstalledPackage(
            "rpm",
            name,
            version(),
            architecture(),
            source == null || source.name.equals(name) ? null : source.name,
            source == null || source.version.equals(versionAndRelease()) ? null : source.version,
            group == null || group.equals("Unspecified") ? moduleStream() : group,
            header.text(LICENSE),
            "",
            null,
            null,
            null)
        .withOrigin(
            new PackageOrigin(Publisher.UNKNOWN, header.text(VENDOR), moduleStream(), null));
  }

  /** The module and its stream in {@code perl:5.32:8060020211118:9fe1d287}. */
  private static @Nullable String stream(@Nullable String module) {
    String[] parts = module == null ? new String[0] : module.split(":", 3);
    return parts.length < 2 ? null : parts[0] + ":" + parts[1];
  }

  /** The name and version in {@code bash-5.1.8-9.el9.src.rpm}. */
  private record Source(String name, String version) {
    static @Nullable Source of(String file) {
      int end = file.lastIndexOf(".src.rpm");
      end = end < 0 ? file.lastIndexOf(".nosrc.rpm") : end;
      int release = end < 0 ? -1 : file.lastIndexOf('-', end);
      int version = release < 0 ? -1 : file.lastIndexOf('-', release - 1);
      return version < 1
          ? null
          : new Source(file.substring(0, version), file.substring(version + 1, end));
    }
  }
}
