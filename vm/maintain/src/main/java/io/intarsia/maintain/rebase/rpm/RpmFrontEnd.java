package io.intarsia.maintain.rebase.rpm;

import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The programs that can upgrade an RPM system. */
public enum RpmFrontEnd {
  /** dnf 4, which is also the {@code yum} of RHEL 8 and later. */
  DNF,
  DNF5,
  /** yum 3, as in RHEL 7 and Amazon Linux 2. */
  YUM,
  ZYPPER;

  private static final Pattern SUSE = Pattern.compile("(?m)^ID(_LIKE)?=.*(suse|sles)");

  /** The one that the system uses, or null. The others would miss its version locks. */
  public static @Nullable RpmFrontEnd of(SystemFiles files) throws IOException {
    RpmFrontEnd other = otherThanZypper(files);
    String release = files.read("/etc/os-release");
    boolean isSuse =
        SUSE.matcher(release.isEmpty() ? files.read("/usr/lib/os-release") : release).find();
    return files.find("/usr/bin/zypper") != null && (isSuse || other == null) ? ZYPPER : other;
  }

  private static @Nullable RpmFrontEnd otherThanZypper(SystemFiles files) throws IOException {
    if (files.find("/usr/share/yum-cli") != null && files.find("/usr/bin/yum") != null) {
      return YUM;
    }
    TreeEntry dnf = files.find("/usr/bin/dnf");
    if (dnf == null) {
      return files.find("/usr/bin/dnf5") == null ? null : DNF5;
    }
    byte[] target = dnf.target();
    return target != null && SystemFiles.text(target).endsWith("dnf5") ? DNF5 : DNF;
  }
}
