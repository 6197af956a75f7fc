package io.intarsia.cli.doctor;

import java.util.Locale;

/** What stops working when a check finds a problem. */
public enum Scope {
  ALL(""),
  BACKUP("; this affects only backup and restore"),
  RUN("; this affects only commands that start a VM, such as run and edit"),
  SERVER("");

  private final String remark;

  Scope(String remark) {
    this.remark = remark;
  }

  public static Scope of(String check) {
    return switch (check) {
      case "scratch", "qemu-img", "libvirt", "security", "nightly", "job", "test" -> BACKUP;
      case "kvm", "qemu", "firmware", "shares", "backend" -> RUN;
      case "server" -> SERVER;
      default -> ALL;
    };
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Says how far a failure reaches. Warnings do so in their own words. */
  Finding explain(Finding finding) {
    return finding.status() == Finding.Status.FAILED
        ? new Finding(finding.status(), finding.summary() + remark, finding.advice())
        : finding;
  }
}
