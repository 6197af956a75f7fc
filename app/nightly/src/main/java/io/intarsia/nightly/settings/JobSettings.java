package io.intarsia.nightly.settings;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the job as a whole. A setting that is off is null. Values that are only passed on
 * to a command remain text, in the form that its option accepts.
 */
public record JobSettings(
    StoreSettings store,
    @Nullable String connect,
    int jobs,
    Duration timeout,
    Duration stepTimeout,
    Duration hookTimeout,
    @Nullable String beforeJob,
    @Nullable String afterJob,
    @Nullable String verify,
    boolean gc,
    Push push,
    Mirror mirror,
    TestBoot testBoot,
    boolean alwaysNotifies) {

  public record Push(
      List<String> destinations,
      @Nullable String limitRate,
      @Nullable String keyFile,
      @Nullable String verify) {}

  public record Mirror(
      List<String> destinations, @Nullable String limitRate, @Nullable String verify) {}

  /**
   * @param percent the share of the VMs to boot in each run; 0 for none
   */
  public record TestBoot(
      double percent,
      Duration timeout,
      @Nullable String memory,
      @Nullable String cpus,
      @Nullable String firmware,
      @Nullable String output,
      boolean kvm) {}

  static JobSettings parse(NightlySettings from) {
    String bootShare = from.optional(Key.TEST_BOOT);
    return new JobSettings(
        StoreSettings.parse(from),
        from.optional(Key.CONNECT),
        Integer.parseInt(from.get(Key.JOBS)),
        from.duration(Key.TIMEOUT, null),
        from.duration(Key.STEP_TIMEOUT, null),
        from.duration(Key.HOOK_TIMEOUT, null),
        from.optional(Key.BEFORE_JOB),
        from.optional(Key.AFTER_JOB),
        from.optional(Key.VERIFY),
        from.isOn(Key.GC),
        new Push(
            from.destinations(Key.PUSH),
            from.optional(Key.PUSH_LIMIT_RATE),
            from.optional(Key.PUSH_KEY_FILE),
            from.optional(Key.PUSH_VERIFY)),
        new Mirror(
            from.destinations(Key.MIRROR),
            from.optional(Key.MIRROR_LIMIT_RATE),
            from.optional(Key.MIRROR_VERIFY)),
        new TestBoot(
            bootShare == null ? 0 : Double.parseDouble(bootShare.replace("%", "")),
            from.duration(Key.TEST_BOOT_TIMEOUT, null),
            from.optional(Key.TEST_BOOT_MEMORY),
            from.optional(Key.TEST_BOOT_CPUS),
            from.optional(Key.TEST_BOOT_FIRMWARE),
            from.optional(Key.TEST_BOOT_OUTPUT),
            from.isOn(Key.TEST_BOOT_KVM)),
        from.get(Key.NOTIFY).equals("always"));
  }
}
