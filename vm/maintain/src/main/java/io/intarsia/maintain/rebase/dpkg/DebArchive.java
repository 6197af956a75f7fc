package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.rebase.accounts.Accounts;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.packages.PackageDirectory;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/** Rebuilds uncompressed {@code .deb} archives and an apt index from installed packages. */
final class DebArchive {
  private static final String MAGIC = "!<arch>\n";
  private static final String INSTALLED_SIZE = "Installed-Size";
  private static final int MEMBER_HEADER = 60;
  private static final int MODE = 07777;

  private final DpkgDatabase database;
  private final SystemFiles files;
  private final PackageDirectory directory;
  private final ImageReference version;
  private final Map<Long, String> users;
  private final Map<Long, String> groups;
  private final StringBuilder index = new StringBuilder();

  DebArchive(
      ImageReference version, DpkgDatabase database, SystemFiles files, PackageDirectory directory)
      throws IOException {
    this.version = version;
    this.database = database;
    this.files = files;
    this.directory = directory;
    this.users = Accounts.names(files.read(Accounts.USERS));
    this.groups = Accounts.names(files.read(Accounts.GROUPS));
  }

  /**
   * Adds a package. apt mistakes it for an installed build of the same version unless their sizes
   * or dependencies differ, so the index overstates the size of a {@code replacement}.
   */
  void add(DpkgPackage pkg, boolean replacement) throws IOException {
    Stanza control =
        pkg.record()
            .without(
                "Status", "Config-Version", "Conffiles", "Triggers-Pending", "Triggers-Awaited");
    String name = index.length() + ".deb";
    String sha256 =
        directory.once(version + " " + database.key(pkg), name, file -> write(pkg, control, file));
    String size = control.get(INSTALLED_SIZE);
    Stanza listed = replacement ? control.without(INSTALLED_SIZE) : control;
    index
        .append(listed.toString().stripTrailing())
        .append(replacement ? "\n" + INSTALLED_SIZE + ": " + size + "1" : "")
        .append("\nFilename: ./" + name + "\nSize: " + Files.size(directory.path().resolve(name)))
        .append("\nSHA256: " + sha256 + "\n\n");
  }

  /** Returns the archive's SHA-256. */
  private String write(DpkgPackage pkg, Stanza control, Path file) throws IOException {
    files.prefetch(
        Stream.concat(
                database.scripts(pkg).values().stream(),
                database.fileLocations(pkg).values().stream())
            .toList());
    try (FileChannel channel =
            FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 20)) {
      out.write(SystemFiles.bytes(MAGIC));
      out.write(member("debian-binary", 4));
      out.write(SystemFiles.bytes("2.0\n"));
      byte[] scripts = scripts(pkg, control);
      out.write(member("control.tar", scripts.length));
      out.write(scripts);
      out.write(member("data.tar", 0));
      out.flush();
      long begin = channel.position();
      writeFiles(pkg, out);
      out.flush();
      byte[] header = member("data.tar", channel.position() - begin);
      channel.write(ByteBuffer.wrap(header), begin - MEMBER_HEADER);
    }
    return PackageDirectory.sha256(file);
  }

  /** The index of all archives, as apt reads it. */
  String index() {
    return index.toString();
  }

  private static byte[] member(String name, long size) {
    return SystemFiles.bytes(
        String.format("%-16s%-12d%-6d%-6d%-8s%-10d`\n", name, 0, 0, 0, "100644", size));
  }

  private static TarArchiveOutputStream tar(OutputStream out) {
    TarArchiveOutputStream tar = new TarArchiveOutputStream(out, "ISO-8859-1");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
    return tar;
  }

  private byte[] scripts(DpkgPackage pkg, Stanza control) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = tar(bytes)) {
      script(tar, "control", control.toString());
      StringBuilder conffiles = new StringBuilder();
      for (String path : pkg.conffiles().keySet()) {
        boolean exists =
            files.find(files.resolveParent(path)) != null; // it may have been deleted in the base
        conffiles.append(exists ? path + "\n" : "");
      }
      if (!conffiles.isEmpty()) {
        script(tar, "conffiles", conffiles.toString());
      }
      for (Map.Entry<String, String> script : database.scripts(pkg).entrySet()) {
        if (!script.getKey().equals("list") && !script.getKey().equals("conffiles")) {
          script(tar, script.getKey(), files.read(script.getValue()));
        }
      }
    }
    return bytes.toByteArray();
  }

  private static void script(TarArchiveOutputStream tar, String name, String text)
      throws IOException {
    byte[] bytes = SystemFiles.bytes(text);
    TarArchiveEntry entry = new TarArchiveEntry("./" + name);
    entry.setMode(text.startsWith("#!") ? 0755 : 0644);
    entry.setSize(bytes.length);
    tar.putArchiveEntry(entry);
    tar.write(bytes);
    tar.closeArchiveEntry();
  }

  private void writeFiles(DpkgPackage pkg, OutputStream out) throws IOException {
    TarArchiveOutputStream tar = tar(out);
    tar.putArchiveEntry(new TarArchiveEntry("./"));
    tar.closeArchiveEntry();
    Map<SystemFiles.LinkedFile, String> written = new HashMap<>();
    for (Map.Entry<String, String> location : database.fileLocations(pkg).entrySet()) {
      TreeEntry file = files.find(location.getValue());
      if (file != null && !pkg.isObsolete(location.getKey())) { // some images exclude documentation
        SystemFiles.LinkedFile linked = files.linked(location.getValue());
        String name = "." + location.getKey();
        String first = linked == null ? null : written.putIfAbsent(linked, name);
        write(tar, name, location.getValue(), file, first);
      }
    }
    tar.finish();
    tar.flush();
  }

  private void write(
      TarArchiveOutputStream tar, String name, String path, TreeEntry file, @Nullable String first)
      throws IOException {
    byte type =
        first != null
            ? TarConstants.LF_LINK
            : switch (file.type()) {
              case DIRECTORY -> TarConstants.LF_DIR;
              case SYMLINK -> TarConstants.LF_SYMLINK;
              case FILE -> TarConstants.LF_NORMAL;
              case CHARACTER_DEVICE -> TarConstants.LF_CHR;
              case BLOCK_DEVICE -> TarConstants.LF_BLK;
              default -> TarConstants.LF_FIFO;
            };
    TarArchiveEntry entry =
        new TarArchiveEntry(file.type() == FileType.DIRECTORY ? name + "/" : name, type);
    entry.setMode(file.mode() & MODE);
    entry.setModTime(file.mtimeSeconds() * 1000);
    entry.setUserId(file.uid());
    entry.setGroupId(file.gid());
    entry.setUserName(users.getOrDefault(file.uid(), ""));
    entry.setGroupName(groups.getOrDefault(file.gid(), ""));
    entry.setDevMajor(file.deviceMajor());
    entry.setDevMinor(file.deviceMinor());
    byte[] target = file.target();
    if (first != null) {
      entry.setLinkName(first);
    } else if (target != null) {
      entry.setLinkName(SystemFiles.text(target));
    }
    boolean hasBytes = type == TarConstants.LF_NORMAL;
    entry.setSize(hasBytes ? file.size() : 0);
    tar.putArchiveEntry(entry);
    if (hasBytes) {
      files.copy(path, file, tar);
    }
    tar.closeArchiveEntry();
  }
}
