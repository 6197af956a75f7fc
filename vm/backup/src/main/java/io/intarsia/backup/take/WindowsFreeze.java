package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.AlertingWarning;
import io.intarsia.library.reference.PathReference;
import io.intarsia.packages.registry.Hive;
import io.intarsia.packages.windows.BackupChains;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a freeze is harmless. By default, Windows reports it to applications as a full
 * backup, on which their next differential backup would build.
 */
record WindowsFreeze(LibraryServices library, LockedVm vm) {
  private static final int MAX_HIVE_BYTES = 256 << 20;

  /** The warning for a guest that must not be frozen; null for any other. */
  @Nullable String obstacle(@Nullable LastBackup last) throws IOException {
    if (last == null) {
      return isWindows()
          ? "the first backup of a Windows guest is not frozen, in case it runs SQL Server or"
              + " Exchange"
          : null;
    }
    Set<String> servers = servers(last);
    return servers.isEmpty()
        ? null
        : AlertingWarning.NOT_FROZEN.with(
            "that would break the chain of %s's own backups. Update the guest agent, and run this in the guest as an administrator: reg add \"HKLM\\SYSTEM\\CurrentControlSet\\Services\\%s\" /v VssOption /t REG_DWORD /d 5 /f"
                .formatted(String.join(" and ", servers), BackupChains.PROVIDER));
  }

  /** Old guest agents cannot tell, but the definition may. */
  private boolean isWindows() throws IOException {
    try {
      return vm.virsh().run("guestinfo", vm.uuid(), "--os").contains("mswindows");
    } catch (LibvirtException e) {
      DebugLog.ignored("the guest agent does not name the operating system", e);
      return vm.state().tree().anyMatch(each -> each.get("id").contains("microsoft.com/win"));
    }
  }

  private Set<String> servers(LastBackup last) {
    ByteArrayOutputStream hive = new ByteArrayOutputStream();
    OutputStream bounded =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > MAX_HIVE_BYTES - hive.size()) {
              throw new IOException("the hive is too large");
            }
            hive.write(bytes, offset, length);
          }
        };
    try {
      library.cat(
          PathReference.parse(last.reference() + ":/Windows/System32/config/SYSTEM"), bounded);
      return BackupChains.brokenByFreeze(new Hive(new MemorySource("SYSTEM", hive.toByteArray())));
    } catch (IOException e) {
      DebugLog.ignored("the last backup shows no Windows registry", e);
      return Set.of();
    }
  }
}
