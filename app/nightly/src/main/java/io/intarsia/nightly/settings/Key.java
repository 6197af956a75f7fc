package io.intarsia.nightly.settings;

import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.Retention;
import io.intarsia.nightly.process.BackupHooks;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings of the nightly job, with their defaults. An empty value means none. */
public enum Key {
  STORE(Scope.JOB, "/var/lib/intarsia", Values::store),
  KEY_FILE(Scope.JOB, "", text -> text),
  RECOVER_FROM(Scope.JOB, "", Values::optional),
  CONNECT(Scope.JOB, "", text -> text),
  JOBS(Scope.JOB, "1", Values::positive),
  TIMEOUT(Scope.JOB, "22h", Values::jobTimeout),
  STEP_TIMEOUT(Scope.JOB, "15m", Values::timeout),
  HOOK_TIMEOUT(Scope.BOTH, Durations.brief(BackupHooks.DEFAULT_TIMEOUT), Values::timeout),
  BEFORE_JOB(Scope.JOB, "", text -> text),
  AFTER_JOB(Scope.JOB, "", text -> text),
  VERIFY(Scope.JOB, "5%", Values::sample),
  GC(Scope.JOB, Values.NO, Values::yesOrNo),
  TIME_ZONE(Scope.JOB, "UTC", Values::zone),
  REPLACE_RETENTION(Scope.JOB, "", Values::policyId),

  MANUAL_DAYS(Scope.BOTH, "14", Values::count),
  KEEP_LAST(Scope.BOTH, "", Values::count),
  KEEP_HOURLY(Scope.BOTH, "", Values::count),
  KEEP_DAILY(Scope.BOTH, "", Values::count),
  KEEP_WEEKLY(Scope.BOTH, "", Values::count),
  KEEP_MONTHLY(Scope.BOTH, "", Values::count),
  KEEP_YEARLY(Scope.BOTH, "", Values::count),
  MAX_AGE(Scope.BOTH, Durations.brief(BackupStatus.USUAL_MAX_AGE), Values::timeout),
  SKIP(Scope.BOTH, Values.NO, Values::yesOrNo),
  EXCLUDE_DISKS(Scope.VM, "", Values::required),
  DROP(Scope.BOTH, "", text -> Converters.backupDrop(text).label()),
  FREEZE(Scope.BOTH, Values.YES, Values::yesOrNo),
  CHECKPOINT(Scope.BOTH, "memory", Values::checkpoint),
  SCRATCH(Scope.BOTH, "", text -> text),
  LIMIT_RATE(Scope.BOTH, "", Values::rate),
  PRE_COMMAND(Scope.BOTH, "", text -> text),
  POST_COMMAND(Scope.BOTH, "", text -> text),

  PUSH(Scope.JOB, "", Values::optionalStore),
  PUSH_KEEP_LAST(Scope.JOB, "", Values::count),
  PUSH_KEEP_HOURLY(Scope.JOB, "", Values::count),
  PUSH_KEEP_DAILY(Scope.JOB, "", Values::count),
  PUSH_KEEP_WEEKLY(Scope.JOB, "", Values::count),
  PUSH_KEEP_MONTHLY(Scope.JOB, "", Values::count),
  PUSH_KEEP_YEARLY(Scope.JOB, "", Values::count),
  PUSH_LIMIT_RATE(Scope.JOB, "", Values::rate),
  PUSH_KEY_FILE(Scope.JOB, "", text -> text),
  PUSH_VERIFY(Scope.JOB, "5%", Values::sample),
  MIRROR(Scope.JOB, "", Values::optional),
  MIRROR_VERIFY(Scope.JOB, "5%", Values::sample),
  MIRROR_LIMIT_RATE(Scope.JOB, "", Values::rate),

  TEST_BOOT(Scope.JOB, Values.NO, Values::share),
  TEST_BOOT_TIMEOUT(Scope.JOB, "10m", Values::timeout),
  TEST_BOOT_MEMORY(Scope.JOB, "", Values::size),
  TEST_BOOT_CPUS(Scope.JOB, "", Values::positive),
  TEST_BOOT_FIRMWARE(Scope.JOB, "", text -> Values.oneOf(text, "bios", "uefi")),
  TEST_BOOT_KVM(Scope.JOB, Values.YES, Values::yesOrNo),
  TEST_BOOT_OUTPUT(Scope.JOB, "", text -> text),

  NOTIFY(Scope.JOB, "failure", text -> Values.oneOf(text, "failure", "always")),
  MAIL(Scope.JOB, "", Values::mailAddress),
  MAIL_FROM(Scope.JOB, "", Values::mailAddress),
  SMTP(Scope.JOB, "smtp://localhost", Values::mailServer),
  SMTP_PASSWORD_FILE(Scope.JOB, "", text -> text),
  WEBHOOK(Scope.JOB, "", Values::url),
  PING(Scope.JOB, "", Values::url),
  PING_FAILURE(Scope.JOB, "", Values::url);

  /** A retention policy, in the order of {@link Retention#RULES}. */
  public static final List<Key> KEEP = rules("keep-");

  public static final List<Key> PUSH_KEEP = rules("push-keep-");

  private static List<Key> rules(String prefix) {
    return Retention.RULES.stream()
        .map(rule -> Objects.requireNonNull(named(prefix + rule)))
        .toList();
  }

  /** Where a setting may appear: at the top of the file, in a VM's table, or in both. */
  enum Scope {
    JOB,
    VM,
    BOTH
  }

  @FunctionalInterface
  interface Check {
    String normalized(String text) throws IOException;
  }

  final Scope scope;
  final String defaultValue;

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  final Check check;

  Key(Scope scope, String defaultValue, Check check) {
    this.scope = scope;
    this.defaultValue = defaultValue;
    this.check = check;
  }

  /** The name in nightly.toml. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static List<String> names() {
    return Arrays.stream(values()).map(Key::text).toList();
  }

  /** Accepts any case, and underscores for hyphens. */
  public static @Nullable Key named(String name) {
    String text = name.toLowerCase(Locale.ROOT).replace('_', '-');
    return Arrays.stream(values()).filter(key -> key.text().equals(text)).findFirst().orElse(null);
  }

  boolean isList() {
    return this == EXCLUDE_DISKS || this == DROP || this == MAIL || this == REPLACE_RETENTION;
  }

  /** Whether it has any number of values, which may contain commas. */
  boolean hasDestinations() {
    return this == PUSH || this == MIRROR;
  }

  /** Whether the value is a local path, unless it is an {@link #acceptsAddress address}. */
  boolean isPath() {
    return switch (this) {
      case KEY_FILE, SCRATCH, PUSH_KEY_FILE, TEST_BOOT_OUTPUT, SMTP_PASSWORD_FILE -> true;
      default -> acceptsAddress();
    };
  }

  boolean acceptsAddress() {
    return this == STORE || this == RECOVER_FROM || hasDestinations();
  }

  boolean isCommand() {
    return this == BEFORE_JOB || this == AFTER_JOB || this == PRE_COMMAND || this == POST_COMMAND;
  }

  /** Whether any part of the value may be a credential. */
  boolean isSecret() {
    return isCommand() || this == WEBHOOK || this == PING || this == PING_FAILURE;
  }
}
