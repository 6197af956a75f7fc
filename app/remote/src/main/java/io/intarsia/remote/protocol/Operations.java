package io.intarsia.remote.protocol;

import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupAttempt;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.history.Retention;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.patch.PatchVisitor;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.PackageQuery;
import io.intarsia.library.search.PackageVisitor;
import io.intarsia.library.search.SearchQuery;
import io.intarsia.library.search.SearchVisitor;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.transfer.MirroredImage;
import io.intarsia.library.transfer.SentVersion;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.library.view.FileVisitor;
import io.intarsia.live.CommitRequest;
import io.intarsia.live.LiveService;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The complete list of calls that a server accepts. Each entry exposes a method of {@link Library},
 * {@link LiveService}, {@link Transfer}, {@link Contents}, {@link BackupRecords}, {@link
 * SpaceService}, {@link RecoveryService} or {@link AccountService}. The method's types determine
 * how parameters and results are transferred.
 */
public final class Operations {
  private static final List<Operation> ALL =
      List.of(
          library("list", "list"),
          library("versions", "versions", String.class),
          library("image", "image", String.class),
          library("removed", "removed", String.class),
          library("log", "log", String.class, Instant.class),
          library("show", "show", ImageReference.class),
          library("software", "software", ImageReference.class),
          library("digest", "digest", ImageReference.class, int.class, Progress.class),
          library("ls", "ls", PathReference.class, boolean.class, FileVisitor.class),
          library("cat", "cat", PathReference.class, OutputStream.class),
          library("expand", "expand", PathReference.class),
          library("tree", "sendTree", PathReference.class, OutputStream.class, Progress.class),
          library("tar", "extractTar", List.class, OutputStream.class, Progress.class),
          library("compare", "compare", ImageReference.class, ImageReference.class),
          library("compare-paths", "compare", PathReference.class, PathReference.class),
          library("patch", "patch", ImageReference.class, ImageReference.class, PatchVisitor.class),
          library(
              "patch-paths", "patch", PathReference.class, PathReference.class, PatchVisitor.class),
          library("similarity", "similarity", List.class, boolean.class),
          library("search", "search", SearchQuery.class, SearchVisitor.class),
          library("unread-text", "withUnreadText", SearchQuery.class),
          library("search-packages", "searchPackages", PackageQuery.class, PackageVisitor.class),
          library("index-text", "indexText", long.class, Progress.class),
          library("provenance", "provenance", ImageReference.class),
          library("ancestors", "ancestors", ImageReference.class),
          library("derived", "derived", String.class),
          library("outdated", "outdated"),
          library("checkin", "checkIn", GivenImage.class, CheckInRequest.class, Progress.class),
          library(
              "checkin-machine",
              "checkIn",
              GivenMachine.class,
              CheckInRequest.class,
              Progress.class),
          library(
              "checkout", "checkOut", CheckOutRequest.class, OutputStream.class, Progress.class),
          library("disk", "openDisk", ImageReference.class, int.class),
          library("file", "openFile", ImageReference.class),
          library("set-default", "setDefault", String.class, int.class),
          library("unset-default", "unsetDefault", String.class),
          library("rename", "rename", String.class, String.class),
          library("remove", "remove", ImageReference.class, boolean.class),
          library("remove-but-last", "removeAllButLast", String.class, int.class, boolean.class),
          library("remove-but", "removeAllBut", String.class, Retention.class, boolean.class),
          library("gc-without", "gcWithout", String.class, List.class, Progress.class),
          library("lock", "setLocked", String.class, boolean.class),
          library("lock-by", "lock", String.class, String.class, boolean.class),
          library("access", "changeAccess", String.class, List.class),
          library("set-owner", "setOwner", String.class, String.class),
          library("describe", "describe", String.class, String.class),
          library("label", "label", String.class, List.class),
          library("reindex", "reindex", ImageReference.class, Progress.class),
          library("scan-report", "reportScan", String.class, List.class),
          library("chunk-size", "chunkSize"),
          library("settings", "settings"),
          library("stats", "stats"),
          library("gc", "gc", boolean.class, Progress.class),
          library("gc-if-due", "gcIfDue", Progress.class),
          library("optimize", "optimize", List.class, boolean.class, Progress.class),
          library("verify", "verify", VerifyRequest.class, Progress.class),
          live("live", "list"),
          live("live-find", "find", String.class),
          live(
              "live-create",
              "create",
              String.class,
              ImageReference.class,
              Integer.class,
              Long.class),
          live("live-create-empty", "createEmpty", String.class, long.class),
          live("live-commit", "commit", String.class, CommitRequest.class, Progress.class),
          live("live-resize", "resize", String.class, long.class),
          live("live-take-over", "takeOver", String.class),
          live("live-discard", "discard", String.class),
          transfer("transfer-offer", "offer", ImageReference.class),
          transfer("transfer-needed", "needed", String.class, List.class, OutputStream.class),
          transfer(
              "transfer-send",
              "send",
              String.class,
              List.class,
              InputStream.class,
              OutputStream.class),
          transfer("transfer-images", "images"),
          transfer("transfer-known", "known", List.class),
          transfer("transfer-missing", "missing", List.class, InputStream.class),
          transfer("transfer-put", "put", List.class, InputStream.class),
          transfer(
              "transfer-finish",
              "finish",
              SentVersion.class,
              List.class,
              String.class,
              Progress.class),
          transfer("transfer-adopt", "adopt", MirroredImage.class, boolean.class),
          contents("contents-popular", "popular", long.class, OutputStream.class, Progress.class),
          contents("contents-near", "near", InputStream.class, Progress.class),
          contents("contents-map", "map", String.class, int.class, OutputStream.class),
          contents("contents-send", "send", String.class, InputStream.class, OutputStream.class),
          backups("backups", "list"),
          backups("backup-store-id", "storeId"),
          backups("backup-report", "report", BackupAttempt.class),
          backups("backup-check", "record", String.class, BackupCheck.class),
          backups("backup-forget", "forget", String.class),
          Operation.of(SpaceService.class, "space-estimate", "estimate"),
          Operation.of(SpaceService.class, "space-measure", "measure", Progress.class),
          recovery("verify-version", "verify", ImageReference.class, Progress.class),
          recovery("undelete", "undelete", ImageReference.class, Progress.class),
          recovery("purge", "purge", String.class, List.class),
          accounts("users", "accounts"),
          accounts("user-add", "addAccount", Account.class, String.class),
          accounts("user-change", "changeAccount", Account.class),
          accounts("user-remove", "removeAccount", String.class),
          accounts("user-password", "setPassword", String.class, String.class, String.class),
          accounts("tokens", "tokens"),
          accounts("token-create", "createToken", TokenRequest.class),
          accounts("token-revoke", "revokeToken", String.class));

  private static final Map<String, Operation> BY_NAME = new LinkedHashMap<>();
  private static final Map<Method, Operation> BY_METHOD = new LinkedHashMap<>();

  static {
    for (Operation operation : ALL) {
      BY_NAME.put(operation.name(), operation);
      BY_METHOD.put(operation.method(), operation);
    }
  }

  private Operations() {}

  private static Operation library(String name, String method, Class<?>... parameters) {
    return Operation.of(Library.class, name, method, parameters);
  }

  private static Operation live(String name, String method, Class<?>... parameters) {
    return Operation.of(LiveService.class, name, method, parameters);
  }

  private static Operation transfer(String name, String method, Class<?>... parameters) {
    return Operation.of(Transfer.class, name, method, parameters);
  }

  private static Operation contents(String name, String method, Class<?>... parameters) {
    return Operation.of(Contents.class, name, method, parameters);
  }

  private static Operation backups(String name, String method, Class<?>... parameters) {
    return Operation.of(BackupRecords.class, name, method, parameters);
  }

  private static Operation recovery(String name, String method, Class<?>... parameters) {
    return Operation.of(RecoveryService.class, name, method, parameters);
  }

  private static Operation accounts(String name, String method, Class<?>... parameters) {
    return Operation.of(AccountService.class, name, method, parameters);
  }

  public static List<Operation> all() {
    return ALL;
  }

  public static @Nullable Operation named(String name) {
    return BY_NAME.get(name);
  }

  public static @Nullable Operation of(Method method) {
    return BY_METHOD.get(method);
  }
}
