package io.intarsia.maintain.system;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendTool;
import io.intarsia.maintain.disk.BindMount;
import io.intarsia.maintain.disk.Part;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Corrects SELinux labels. A back end labels new files wrongly or not at all. */
record SelinuxLabels(Backend backend, SystemMounts mounts, Chroot chroot) {
  private static final Pattern ENABLED =
      Pattern.compile("(?mi)^\\s*SELINUX\\s*=\\s*(enforcing|permissive)\\b");
  private static final Pattern POLICY = Pattern.compile("(?m)^\\s*SELINUXTYPE\\s*=\\s*([\\w-]+)");
  private static final Set<String> WITHOUT_LABELS = Set.of("vfat", "exfat", "ntfs");
  private static final int MAX_BYTES = 1 << 16;
  private static final BackendTool SETFILES =
      new BackendTool("setfiles", HostPackage.POLICYCOREUTILS, 0);

  /** The file that requests relabelling at the next boot. */
  private static final String AUTORELABEL = "/.autorelabel";

  /** Does nothing unless SELinux is enabled, and a file changed since a time may be mislabeled. */
  void correct(Instant since, Consumer<String> warnings) throws IOException {
    ImageFiles files = mounts.files();
    String settings = Objects.requireNonNullElse(files.read("/etc/selinux/config", MAX_BYTES), "");
    if (!ENABLED.matcher(settings).find() || !mayBeWrong(since)) {
      return;
    }
    Matcher policy = POLICY.matcher(settings);
    String name = policy.find() ? policy.group(1) : "targeted";
    String contexts = "/etc/selinux/" + name + "/contexts/files/file_contexts";
    if (files.isFile(contexts) && (applyWithHostTool(contexts) || applyWithOwnTool(contexts))) {
      return;
    }
    warnings.accept(
        "cannot set the SELinux labels of new files with the image's policy and setfiles. The guest will"
            + " relabel them at its next boot, which may need the kernel parameter enforcing=0");
    if (!files.exists(AUTORELABEL)) {
      files.write(AUTORELABEL, "", 0644);
    }
  }

  private boolean mayBeWrong(Instant since) throws IOException {
    boolean onlyUnlabeled = !backend.appliesOwnLabels();
    for (String directory : directories()) {
      long seconds = since.getEpochSecond();
      if (mounts.files().call(Call.HAS_CHANGED_FILE, directory, seconds, onlyUnlabeled).number()
          != 0) {
        return true;
      }
    }
    return false;
  }

  /** The mount points of the file systems that have labels. */
  private List<String> directories() throws IOException {
    List<String> directories = new ArrayList<>();
    for (SystemMounts.Mounted each : mounts.list()) {
      Part part = each.part();
      BindMount bind = each.bind();
      if (part != null
          && (bind == null || bind.belongsAtTarget())
          && !WITHOUT_LABELS.contains(part.fileSystem().type())) {
        directories.add(each.directory().isEmpty() ? "/" : each.directory());
      }
    }
    return directories;
  }

  /** The second paths of bound directories, for which the policy has other labels. */
  private List<String> aliases() {
    return mounts.list().stream()
        .flatMap(each -> Stream.ofNullable(each.bind()))
        .filter(BindMount::hasAlias)
        .map(bind -> RawText.decode(bind.alias()))
        .toList();
  }

  /** Preferred, because it spares the image's programs the privilege to set labels. */
  private boolean applyWithHostTool(String contexts) throws IOException {
    String root = RawText.decode(backend.root());
    List<String> arguments = new ArrayList<>(List.of("-m", "-r", root));
    aliases().forEach(alias -> arguments.addAll(List.of("-e", root + alias)));
    arguments.add(root + RawText.decode(mounts.files().resolve(contexts)));
    directories().forEach(directory -> arguments.add(root + RawText.decode(directory)));
    try {
      SETFILES.run(backend, "", arguments.toArray(String[]::new));
      return true;
    } catch (LibraryException e) {
      DebugLog.ignored("cannot label the image with the host's setfiles", e);
      return false;
    }
  }

  private boolean applyWithOwnTool(String contexts) throws IOException {
    List<String> command = new ArrayList<>(List.of("setfiles", "-m"));
    for (String foreign : List.of("/proc", "/sys", "/dev", "/run")) {
      command.addAll(List.of("-e", foreign));
    }
    aliases().forEach(alias -> command.addAll(List.of("-e", alias)));
    command.add(contexts);
    directories().forEach(directory -> command.add(RawText.decode(directory)));
    return chroot.label(command);
  }
}
