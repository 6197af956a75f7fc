package io.intarsia.nightly.settings;

import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.checkin.plan.Junk;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one VM, apart from its {@link NightlySettings#retention retention}, which also
 * depends on other jobs. A command that is not set is empty.
 */
public record VmSettings(
    boolean skip,
    Duration maxAge,
    List<String> excludedDisks,
    List<Junk> drop,
    boolean freeze,
    Tracking tracking,
    @Nullable String scratch,
    long bytesPerSecond,
    String preCommand,
    String postCommand,
    Duration hookTimeout) {

  static VmSettings parse(NightlySettings from, Vm vm) {
    RateLimit limit =
        from.isOn(Key.LIMIT_RATE, vm)
            ? Converters.rate(from.get(Key.LIMIT_RATE, vm))
            : RateLimit.NONE;
    return new VmSettings(
        from.isOn(Key.SKIP, vm),
        from.duration(Key.MAX_AGE, vm),
        from.list(Key.EXCLUDE_DISKS, vm),
        from.list(Key.DROP, vm).stream().map(Converters::backupDrop).toList(),
        from.isOn(Key.FREEZE, vm),
        switch (from.get(Key.CHECKPOINT, vm)) {
          case Values.YES -> Tracking.CHECKPOINT;
          case Values.NO -> Tracking.NONE;
          default -> Tracking.BITMAPS;
        },
        from.isOn(Key.SCRATCH, vm) ? from.get(Key.SCRATCH, vm) : null,
        limit.bytesPerSecond(),
        from.get(Key.PRE_COMMAND, vm),
        from.get(Key.POST_COMMAND, vm),
        from.duration(Key.HOOK_TIMEOUT, vm));
  }
}
