package io.intarsia.server.live;

import io.intarsia.server.page.Page;
import java.util.List;

/** The routes for live images and nodes. */
public final class LivePages {
  public static final List<Page> ALL =
      List.of(
          Page.get("live", LiveListPage::show),
          Page.get("live/{live}", LivePage::show),
          Page.post("live/{live}/commit", LivePage::commit, LivePage::show),
          Page.get("live/{live}/discard", LiveConfirmations::askDiscard),
          Page.post(
              "live/{live}/discard", LiveConfirmations::discard, LiveConfirmations::askDiscard),
          Page.get("live/{live}/takeover", LiveConfirmations::askTakeOver),
          Page.post(
              "live/{live}/takeover", LiveConfirmations::takeOver, LiveConfirmations::askTakeOver),
          Page.get("clone", ClonePage::show),
          Page.post("clone", ClonePage::clone, ClonePage::show),
          Page.get("nodes", NodesPage::show));

  private LivePages() {}
}
