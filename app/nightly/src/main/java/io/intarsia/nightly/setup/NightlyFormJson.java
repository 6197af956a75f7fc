package io.intarsia.nightly.setup;

import io.intarsia.command.terminal.JsonKey;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import java.util.List;

/// @param push credentials in a remote are not hidden
/// @param mirror likewise
record NightlyFormJson(
    String store,
    @JsonKey("key-file") String keyFile,
    @JsonKey("recover-from") String recoverFrom,
    @JsonKey("mail-from") String mailFrom,
    @JsonKey("notify") String webhook,
    @JsonKey("smtp-password-file") String smtpPasswordFile,
    @JsonKey("manual-days") String manualDays,
    @JsonKey("keep-last") String keepLast,
    @JsonKey("keep-hourly") String keepHourly,
    @JsonKey("keep-daily") String keepDaily,
    @JsonKey("keep-weekly") String keepWeekly,
    @JsonKey("keep-monthly") String keepMonthly,
    @JsonKey("keep-yearly") String keepYearly,
    List<String> push,
    List<String> mirror,
    List<String> mail,
    String smtp,
    @JsonKey("smtp-user") String smtpUser,
    String time,
    boolean timer) {
  static NightlyFormJson of(NightlySettings settings, Schedule schedule) {
    return new NightlyFormJson(
        settings.get(Key.STORE),
        settings.get(Key.KEY_FILE),
        settings.get(Key.RECOVER_FROM),
        settings.get(Key.MAIL_FROM),
        settings.get(Key.NOTIFY),
        settings.get(Key.SMTP_PASSWORD_FILE),
        settings.get(Key.MANUAL_DAYS),
        settings.get(Key.KEEP_LAST),
        settings.get(Key.KEEP_HOURLY),
        settings.get(Key.KEEP_DAILY),
        settings.get(Key.KEEP_WEEKLY),
        settings.get(Key.KEEP_MONTHLY),
        settings.get(Key.KEEP_YEARLY),
        settings.values(Key.PUSH),
        settings.values(Key.MIRROR),
        settings.values(Key.MAIL),
        MailSetup.server(settings),
        MailSetup.user(settings),
        schedule.time(),
        schedule.isOn());
  }
}
