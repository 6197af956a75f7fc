package io.intarsia.server.page;

import java.util.List;

/** The routes for the whole store, its jobs and its users. */
public final class ServerPages {
  public static final List<Page> ALL =
      List.of(
          Page.get("compare", ComparePage::choose),
          Page.get("compare/{image}/{version}/{other}/{to}", ComparePage::show),
          Page.get("compare/{image}/{version}/{other}/{to}/packages", ComparePage::packages),
          Page.get("compare/{image}/{version}/{other}/{to}/lines/{path...}", LinesPage::show),
          Page.get("provenance/{image}/{version}", ProvenancePage::show),
          Page.get("upload", UploadPage::show),
          Page.post("upload", UploadPage::take, UploadPage::show),
          Page.post("upload/check", UploadPage::check, UploadPage::show),
          Page.get("outdated", OutdatedPage::show),
          Page.get("feed", OutdatedPage::feed),
          Page.get("store", StorePage::show),
          Page.post("store/{work}", StorePage::run),
          Page.get("jobs", JobPages::list),
          Page.get("jobs/{job}", JobPages::show),
          Page.post("jobs/{job}/cancel", JobPages::cancel),
          Page.get("manual/{path...}", ManualPage::show),
          Page.get("users", UserPages::list),
          Page.post("users", UserPages::add, UserPages::list),
          Page.get("users/{user}", UserPages::show),
          Page.post("users/{user}", UserPages::change, UserPages::show),
          Page.post("users/{user}/password", UserPages::setPassword, UserPages::show),
          Page.post("users/{user}/remove", UserPages::remove, UserPages::show),
          Page.get("account", AccountPages::show),
          Page.post("account/password", AccountPages::setPassword, AccountPages::show),
          Page.post("account/tokens", AccountPages::createToken, AccountPages::show),
          Page.post(
              "account/tokens/{token}/revoke", AccountPages::revokeToken, AccountPages::show));

  private ServerPages() {}
}
