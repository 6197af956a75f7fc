package io.intarsia.remote.protocol;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.EditService;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupRecords;
import io.intarsia.library.cache.Contents;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.coverage.Coverage;
import io.intarsia.library.inspection.Inspection;
import io.intarsia.library.maintenance.RecoveryService;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.live.LiveService;
import io.intarsia.remote.account.AccountService;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The calls that a server accepts. {@link Dispatch} names the method of each, and that method's
 * types determine how parameters and results are transferred. The names of the constants are part
 * of the protocol; see {@link #wireName}.
 */
public enum Operation {
  LIST(Library.class),
  VERSIONS(Library.class),
  IMAGE(Library.class),
  REMOVED(Library.class),
  LOG(Library.class),
  SHOW(Library.class),
  SOFTWARE(Library.class),
  DIGEST(Library.class),
  LS(Library.class),
  CAT(Library.class),
  EXPAND(Library.class),
  TREE(LibraryServices.class),
  TAR(Library.class),
  COMPARE(Library.class),
  COMPARE_PATHS(Library.class),
  PATCH(Library.class),
  PATCH_PATHS(Library.class),
  SIMILARITY(Library.class),
  SEARCH(Library.class),
  UNREAD_TEXT(Library.class),
  SEARCH_PACKAGES(Library.class),
  INDEX_TEXT(Library.class),
  PROVENANCE(Library.class),
  ANCESTORS(Library.class),
  DERIVED(Library.class),
  OUTDATED(Library.class),
  CHECKIN(Library.class),
  CHECKIN_MACHINE(Library.class),
  CHECKOUT(Library.class),
  DISK(Library.class),
  FILE(Library.class),
  SET_DEFAULT(Library.class),
  UNSET_DEFAULT(Library.class),
  RENAME(Library.class),
  REMOVE(Library.class),
  REMOVE_BUT_LAST(Library.class),
  REMOVE_BUT(Library.class),
  GC_WITHOUT(Library.class),
  LOCK(Library.class),
  LOCK_BY(Library.class),
  ACCESS(Library.class),
  ACCESS_UNKNOWN(Library.class),
  SET_OWNER(Library.class),
  SET_OWNER_UNKNOWN(Library.class),
  DESCRIBE(Library.class),
  LABEL(Library.class),
  REINDEX(Library.class),
  SCAN_REPORT(Library.class),
  CHUNK_SIZE(Library.class),
  SETTINGS(Library.class),
  STATS(Library.class),
  GC(Library.class),
  GC_IF_DUE(Library.class),
  OPTIMIZE(Library.class),
  VERIFY(Library.class),

  LIVE(LiveService.class),
  LIVE_FIND(LiveService.class),
  LIVE_CREATE(LiveService.class),
  LIVE_CREATE_EMPTY(LiveService.class),
  LIVE_CREATE_IN_CLUSTER(LiveService.class),
  LIVE_COMMIT(LiveService.class),
  LIVE_RESIZE(LiveService.class),
  LIVE_TAKE_OVER(LiveService.class),
  LIVE_DISCARD(LiveService.class),
  LIVE_FORCE_TAKE_OVER(LiveService.class),
  LIVE_FORCE_DISCARD(LiveService.class),

  TRANSFER_OFFER(Transfer.class),
  TRANSFER_NEEDED(Transfer.class),
  TRANSFER_SEND(Transfer.class),
  TRANSFER_IMAGES(Transfer.class),
  TRANSFER_KNOWN(Transfer.class),
  TRANSFER_MISSING(Transfer.class),
  TRANSFER_PROBE(Transfer.class),
  TRANSFER_PUT(Transfer.class),
  TRANSFER_FINISH(Transfer.class),
  TRANSFER_FINISH_KEEPING_DEFAULT(Transfer.class),
  TRANSFER_ADOPT(Transfer.class),
  TRANSFER_ADOPT_OPTIONS(Transfer.class),

  CONTENTS_POPULAR(Contents.class),
  CONTENTS_NEAR(Contents.class),
  CONTENTS_MAP(Contents.class),
  CONTENTS_SEND(Contents.class),

  BACKUPS(BackupRecords.class),
  BACKUP_STORE_ID(BackupRecords.class),
  BACKUP_REPORT(BackupRecords.class),
  BACKUP_CHECK(BackupRecords.class),
  BACKUP_STORE_LOCATION(BackupRecords.class),
  BACKUP_FORGET(BackupRecords.class),
  BACKUP_STORE_ENCRYPTED(BackupRecords.class),
  BACKUP_STORE_ACCEPTS(BackupRecords.class),
  NIGHTLY_RECORD(BackupRecords.class),
  NIGHTLY_PROGRESS(BackupRecords.class),
  NIGHTLY_LATEST(BackupRecords.class),
  NIGHTLY_RUNS(BackupRecords.class),
  BACKUP_MIRRORS(BackupRecords.class),
  BACKUP_COPIES(BackupRecords.class),
  BACKUP_RECORD_COPIES(BackupRecords.class),

  COVERAGE_VERSION(Coverage.class),
  COVERAGE_PATH(Coverage.class),
  COVERAGE_IMAGES(Coverage.class),
  COVERAGE_PACKAGES(Coverage.class),
  COVERAGE_SAME_UNREAD(Coverage.class),
  ALL_VERSIONS(Inspection.class),
  IMAGES_WITH_NOTE(Inspection.class),
  QUICK_SOFTWARE(Inspection.class),
  DIFFERENCES(Inspection.class),
  DIFFERENCES_BELOW(Inspection.class),
  PREVIEW_EXTRACTION(Inspection.class),
  CLOUD_VERSIONS(Inspection.class),
  UNBOOTABLE(Inspection.class),
  EDIT_BEGIN(EditService.class),

  EDIT_PARTS(EditService.class),
  EDIT_FINISH(EditService.class),
  RELEASE_IMAGES(ReleaseService.class),
  RELEASE_PRESERVED(ReleaseService.class),
  RELEASE_OPTIONS(ReleaseService.class),
  RELEASE_SAVE_OPTIONS(ReleaseService.class),
  RELEASE_BEGIN(ReleaseService.class),
  RELEASE_HOLD(ReleaseService.class),
  RELEASE_RECORD(ReleaseService.class),
  RELEASE_FINISH(ReleaseService.class),
  RELEASE_DISCARD(ReleaseService.class),
  RELEASE_RECORD_ATTEMPT(ReleaseService.class),
  RELEASE_ATTEMPTS(ReleaseService.class),
  RELEASE_RECORD_EVIDENCE(ReleaseService.class),
  RELEASE_ATTEMPTS_WITH_EVIDENCE(ReleaseService.class),
  RELEASE_EVIDENCE(ReleaseService.class),
  RELEASE_RECORD_RUN(ReleaseService.class),
  RELEASE_RECORD_TIMER(ReleaseService.class),

  SPACE_ESTIMATE(SpaceService.class),
  SPACE_MEASURE(SpaceService.class),

  VERIFY_VERSION(RecoveryService.class),
  UNDELETE(RecoveryService.class),
  PURGE(RecoveryService.class),
  PROTECT(RecoveryService.class),
  PLAN_BY_ARRIVAL(RecoveryService.class),
  REMOVE_WITH_GRACE(RecoveryService.class),
  ACCEPT_LOST_RECORDS(RecoveryService.class),

  PUBLICATIONS(PublishService.class),
  PUBLISH(PublishService.class),
  UNPUBLISH(PublishService.class),
  PUBLISHING(PublishService.class),

  USERS(AccountService.class),
  USER_ADD(AccountService.class),
  USER_CHANGE(AccountService.class),
  USER_REMOVE(AccountService.class),
  USER_PASSWORD(AccountService.class),
  TOKENS(AccountService.class),
  TOKEN_CREATE(AccountService.class),
  TOKEN_REVOKE(AccountService.class);

  private final Class<?> service;

  @SuppressWarnings("ImmutableEnumChecker") // a cache
  private volatile @Nullable Method method;

  Operation(Class<?> service) {
    this.service = service;
  }

  /** The name in the URL, such as {@code set-default}. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The interface that declares the method. */
  public Class<?> service() {
    return service;
  }

  public Method method() {
    Method known = method;
    if (known == null) {
      known = Dispatch.methodOf(this);
      method = known;
    }
    return known;
  }

  public List<Parameter> parameters() {
    Class<?>[] classes = method().getParameterTypes();
    Type[] types = method().getGenericParameterTypes();
    List<Parameter> parameters = new ArrayList<>();
    for (int i = 0; i < classes.length; i++) {
      boolean mayBeNull =
          method().getAnnotatedParameterTypes()[i].isAnnotationPresent(Nullable.class);
      parameters.add(new Parameter(Role.of(classes[i]), types[i], mayBeNull));
    }
    return parameters;
  }

  public Type[] sentTypes() {
    return parameters().stream()
        .filter(parameter -> parameter.role == Role.VALUE)
        .map(Parameter::type)
        .toArray(Type[]::new);
  }

  /** Whether the result is a disk, which stays open as long as the call. */
  public boolean opensDisk() {
    return method().getReturnType() == ByteSource.class;
  }

  /** Whether it may need a long time and much memory. */
  public boolean isLong() {
    return has(Role.PROGRESS);
  }

  /**
   * Whether the server requests data from the client during the call, so the request must stay
   * open.
   */
  public boolean isInteractive() {
    return opensDisk() || sendsFiles() || has(Role.MACHINE);
  }

  /** Whether the server reads files of the client, which can be offered only once. */
  public boolean sendsFiles() {
    return has(Role.IMAGE);
  }

  /** Whether bytes follow the arguments. */
  public boolean sendsBytes() {
    return has(Role.INPUT);
  }

  private boolean has(Role role) {
    return parameters().stream().anyMatch(parameter -> parameter.role == role);
  }

  public record Parameter(Role role, Type type, boolean mayBeNull) {}

  /** How a parameter is transferred. */
  public enum Role {
    /** Sent with the request. */
    VALUE,
    /** Receives progress messages. */
    PROGRESS,
    /** Receives bytes from the server. */
    OUTPUT,
    /** Supplies bytes that are sent with the request. */
    INPUT,
    /** A single-method interface that receives results one by one. */
    VISITOR,
    /** The server reads its files. */
    IMAGE,
    /** The server reads its disks. */
    MACHINE;

    private static Role of(Class<?> type) {
      if (type == Progress.class) {
        return PROGRESS;
      }
      if (type == OutputStream.class) {
        return OUTPUT;
      }
      if (type == InputStream.class) {
        return INPUT;
      }
      if (type == GivenImage.class) {
        return IMAGE;
      }
      if (type == GivenMachine.class) {
        return MACHINE;
      }
      return type.isInterface() && type.isAnnotationPresent(FunctionalInterface.class)
          ? VISITOR
          : VALUE;
    }
  }
}
