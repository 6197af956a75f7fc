package io.intarsia.server.page;

import java.util.List;

/** The routes for images, versions and files. */
public final class ImagePages {
  public static final List<Page> ALL =
      List.of(
          Page.get("images", ImagesPage::show),
          Page.get("removed", RemovedPage::show),
          Page.get("search", SearchPage::show),
          Page.get("images/{image}", VersionsPage::show),
          Page.get("images/{image}/derived", DerivedImage::showAll),
          Page.get("images/{image}/history/{path...}", HistoryPage::show),
          Page.get("images/{image}/settings", ImageActions::showSettings),
          Page.get("images/{image}/access", ImageActions::showAccess),
          Page.post("images/{image}/access", ImageActions::grant, ImageActions::showAccess),
          Page.post("images/{image}/owner", ImageActions::setOwner, ImageActions::showAccess),
          Page.post("images/{image}/describe", ImageActions::describe, ImageActions::showSettings),
          Page.post("images/{image}/lock", ImageActions::lock, ImageActions::showSettings),
          Page.post("images/{image}/unlock", ImageActions::unlock, ImageActions::showSettings),
          Page.post("images/{image}/rename", ImageActions::rename, ImageActions::showSettings),
          Page.post("images/{image}/unpublish", PublishPage::unpublish),
          Page.get("images/{image}/{version}/publish", PublishPage::show),
          Page.post("images/{image}/{version}/publish", PublishPage::publish, PublishPage::show),
          Page.post("images/{image}/{version}/undelete", RemovedPage::undelete),
          Page.get("images/{image}/{version}", VersionPage::show),
          Page.get("images/{image}/{version}/default", DefaultPage::ask),
          Page.post("images/{image}/{version}/default", DefaultPage::confirm),
          Page.post("images/{image}/{version}/unpin", DefaultPage::unpin),
          Page.post("images/{image}/{version}/protect", visit -> ImageActions.protect(visit, true)),
          Page.post(
              "images/{image}/{version}/unprotect", visit -> ImageActions.protect(visit, false)),
          Page.get("images/{image}/{version}/remove", ImageActions::askRemoval),
          Page.post("images/{image}/{version}/remove", ImageActions::remove),
          Page.get("images/{image}/{version}/packages", VersionPage::packages),
          Page.get("images/{image}/{version}/files/{path...}", FilesPage::show),
          Page.get("images/{image}/{version}/raw/{path...}", RawFile::send));

  private ImagePages() {}
}
