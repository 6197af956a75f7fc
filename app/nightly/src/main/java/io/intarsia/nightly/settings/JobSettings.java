package io.intarsia.nightly.settings;

import io.intarsia.command.notify.Webhook;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the job as a whole. A setting that is off is null. Values that are only passed on
 * to a command remain text, in the form that its option accepts.
 */
public record JobSettings(
    JobStoreSettings store,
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
    Notify notifications) {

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

  public record Notify(
      boolean always,
      List<String> mailTo,
      @Nullable String mailFrom,
      String smtp,
      @Nullable String passwordFile,
      @Nullable Webhook webhook,
      @Nullable Webhook ping,
      @Nullable Webhook pingFailure,
      boolean isPingFailureSet) {

    /** Healthchecks and compatible services treat a request for URL/fail as a failure. */
    public @Nullable Webhook failureMonitor() {
      return isPingFailureSet || ping == null
          ? pingFailure
          : new Webhook(ping.url().replaceFirst("/*(\\?|$)", "/fail$1"));
    }
  }

  static JobSettings parse(NightlySettings from) {
    String bootShare = from.optional(Key.TEST_BOOT);
    return new JobSettings(
        JobStoreSettings.parse(from),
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
        new Notify(
            from.get(Key.NOTIFY).equals("always"),
            from.list(Key.MAIL, null),
            from.optional(Key.MAIL_FROM),
            from.get(Key.SMTP),
            from.optional(Key.SMTP_PASSWORD_FILE),
            webhook(from, Key.WEBHOOK),
            webhook(from, Key.PING),
            webhook(from, Key.PING_FAILURE),
            from.isSet(Key.PING_FAILURE)));
  }

  private static @Nullable Webhook webhook(NightlySettings from, Key key) {
    return from.isOn(key) ? new Webhook(from.get(key)) : null;
  }
}
