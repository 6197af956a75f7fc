package io.intarsia.server.api;

import java.util.List;

/**
 * The routes of the HTTP API. Most return the document that a command prints with {@code --json}.
 * {@code version} is a number, {@code latest}, {@code default} or a date.
 */
final class Routes {
  private static final String VERSION = "images/{image}/{version}";

  static final List<Route> ALL =
      List.of(
          Route.of("GET", "openapi.json", OpenApi.ENDPOINT),
          Route.of("GET", "images", "list", "label"),
          Route.of("GET", "removed", "list --removed"),
          Route.of("GET", "outdated", "outdated"),
          Route.of("GET", "backups", "backups", "max-age"),
          Route.of("GET", "log", "log", "since"),
          Route.of(
              "GET",
              "files",
              "search {glob}",
              "image sha256 default-only i text size changed owner mode setuid"),
          Route.of("GET", "packages", "packages --all", "default-only manager section"),
          Route.of("GET", "packages/search", "search --package={package}", "image default-only"),
          Route.of("GET", "similarity", "similarity {image}", "by"),
          Route.of("GET", "images/{image}", "versions {image}"),
          Route.of(
              "POST",
              "images/{image}",
              "checkin - {image}",
              "message format derived-from free-space drop no-index keep-default replace"),
          Route.of(
              "DELETE",
              "images/{image}",
              "remove {image}",
              "all keep-last keep-hourly keep-daily keep-weekly keep-monthly keep-yearly time-zone"
                  + " dry-run"),
          Route.of("GET", "images/{image}/removed", "versions --removed {image}"),
          Route.of("GET", "images/{image}/log", "log {image}", "since"),
          Route.of("GET", "images/{image}/access", "access {image}"),
          Route.of("PUT", "images/{image}/access", "access {image}", "grant revoke owner force"),
          Route.of("PUT", "images/{image}/description", "describe {image} {text}"),
          Route.of("PUT", "images/{image}/labels", "label {image} {label}"),
          Route.of("PUT", "images/{image}/default/{version}", "default {image} {version}"),
          Route.of("PUT", "images/{image}/lock", "lock {image}", "reason mine"),
          Route.of("DELETE", "images/{image}/lock", "unlock {image}"),
          Route.of("PUT", "images/{image}/name/{name}", "rename {image} {name}"),
          Route.of("GET", VERSION, "show {image}@{version}"),
          Route.of("DELETE", VERSION, "remove {image}@{version}", "dry-run"),
          Route.of("PUT", VERSION + "/protection", "protect {image}@{version}"),
          Route.of("DELETE", VERSION + "/protection", "unprotect {image}@{version}"),
          Route.of("GET", VERSION + "/disks/{disk}", ByteEndpoints.DISK),
          Route.of("GET", VERSION + "/digest", "digest {image}@{version}", "disk"),
          Route.of("GET", VERSION + "/packages", "packages {image}@{version}", "manager section"),
          Route.of("GET", VERSION + "/sbom", "sbom {image}@{version}", "format"),
          Route.of("GET", VERSION + "/provenance", "provenance {image}@{version}"),
          Route.of("GET", VERSION + "/similarity", "similarity {image}@{version}", "by"),
          Route.of("POST", VERSION + "/reindex", "reindex {image}@{version}"),
          Route.of(
              "GET", VERSION + "/changes/{other}/{to}", "compare {image}@{version} {other}@{to}"),
          Route.of(
              "GET",
              VERSION + "/changed-lines/{other}/{to}",
              "compare --stat {image}@{version} {other}@{to}"),
          Route.of(
              "GET",
              VERSION + "/changed-packages/{other}/{to}",
              "compare --packages {image}@{version} {other}@{to}"),
          Route.of("GET", VERSION + "/files/{path...}", "ls {image}@{version}:/{path}", "R"),
          Route.of("GET", VERSION + "/content/{path...}", ByteEndpoints.CONTENT),
          Route.of("GET", VERSION + "/tar/{path...}", "extract {image}@{version}:/{path} -"),
          Route.of("GET", "live", "live"),
          Route.of("POST", "live/{live}", "clone {image} {live}", "disk"),
          Route.of(
              "POST",
              "live/{live}/commit",
              "commit {live} {image}",
              "message keep-default replace"),
          Route.of("DELETE", "live/{live}", "discard {live}", "force"),
          Route.of("GET", "stats", "stats"),
          Route.of("GET", "config", "config"),
          Route.of("POST", "gc", "gc", "dry-run"),
          Route.of("POST", "verify", "verify", "quick sample resume"),
          Route.of("POST", "optimize", "optimize {image}", "dry-run"),
          Route.of("GET", "users", "user"),
          Route.of("GET", "tokens", "token"),
          Route.of(
              "POST",
              "tokens",
              "token create {purpose}",
              "read-only write feed expires image user"),
          Route.of("DELETE", "tokens/{token}", "token revoke {token}"),
          Route.of("GET", "jobs", JobEndpoints.LIST),
          Route.of("GET", "jobs/{job}", JobEndpoints.SHOW),
          Route.of("GET", "jobs/{job}/log", JobEndpoints.LOG),
          Route.of("DELETE", "jobs/{job}", JobEndpoints.CANCEL),
          Route.of("OPTIONS", "uploads", UploadEndpoints.OPTIONS),
          Route.of("POST", "uploads", UploadEndpoints.CREATE),
          Route.of("GET", "uploads/{upload}", UploadEndpoints.FIND),
          Route.of("PATCH", "uploads/{upload}", UploadEndpoints.APPEND),
          Route.of("DELETE", "uploads/{upload}", UploadEndpoints.DELETE),
          Route.of("POST", "pictures", ByteEndpoints.PICTURE));

  private Routes() {}
}
