package io.intarsia.backup.policy;

import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.history.Retention;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The settings that {@code backup --set VM:KEY=VALUE,...} gives one VM. */
public record VmOverrides(Map<String, String> values) {
  private static final String SETTING =
      "((skip|freeze|checkpoint)=(yes|no)|checkpoint=memory"
          + "|keep-("
          + String.join("|", Retention.RULES)
          + ")=[1-9][0-9]{0,8})";

  public static VmOverrides of(Vm vm, List<String> words) {
    Map<String, String> values = new HashMap<>();
    for (String word : words) {
      for (String setting : word.substring(word.lastIndexOf(':') + 1).split(",", -1)) {
        if (vm.is(vmOf(word)) && setting.matches(SETTING)) {
          values.put(setting.replaceFirst("=.*", ""), setting.replaceFirst(".*=", ""));
        }
      }
    }
    return new VmOverrides(values);
  }

  /** The part of {@code VM:DISK} or {@code VM:KEY=VALUE} that names the VM. */
  public static String vmOf(String word) {
    return word.substring(0, Math.max(0, word.lastIndexOf(':')));
  }

  public static boolean isValid(String word) {
    return word.matches(".+:" + SETTING + "(," + SETTING + ")*");
  }

  public boolean isOn(String key, boolean general) {
    return values.containsKey(key) ? "yes".equals(values.get(key)) : general;
  }

  public Tracking tracking(Tracking general) {
    return Map.of("yes", Tracking.CHECKPOINT, "no", Tracking.NONE, "memory", Tracking.BITMAPS)
        .getOrDefault(values.getOrDefault("checkpoint", ""), general);
  }

  /** A VM's own rules replace the general policy as a whole. */
  public Retention retention(Retention general) {
    Retention own = Retention.of(this::keep);
    return own.equals(Retention.NOTHING) ? general : own;
  }

  private int keep(String period) {
    return Integer.parseInt(values.getOrDefault("keep-" + period, "0"));
  }
}
