package io.intarsia.server.start;

import io.intarsia.server.page.Page;
import java.util.List;

/** The routes for alerts, backups and notifications. */
public final class StartPages {
  public static final List<Page> ALL =
      List.of(
          Page.get("", StartPage::show),
          Page.get("activity", StartPage::showActivity),
          Page.get("backups", BackupsPage::show),
          Page.get("backups/{image}", VmPage::show),
          Page.get("backups/{image}/screenshot", VmPage::screenshot),
          Page.post("images/{image}/{version}/verify", VmPage::verify),
          Page.get("nightly/{run}", NightlyPage::show),
          Page.get("findings", FindingsPage::show),
          Page.get("findings/{image}", FindingsPage::show),
          Page.post("findings/{image}", FindingsPage::accept),
          Page.get("attempts/{image}", AttemptPages::list),
          Page.get("attempts/{image}/{attempt}", AttemptPages::show),
          Page.get("notifications", NotificationsPage::show),
          Page.post("notifications", NotificationsPage::save, NotificationsPage::show),
          Page.post("notifications/test", NotificationsPage::test));

  private StartPages() {}
}
