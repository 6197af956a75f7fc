package io.intarsia.remote.protocol;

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
import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.publish.PublishService;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.space.SpaceService;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.live.LiveService;
import io.intarsia.remote.account.AccountService;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Calls the method behind an {@link Operation}. This is the only link between the two: the server
 * runs the call on the real service, and {@link #methodOf} runs it on a recording proxy. It is a
 * switch rather than a table of lambdas, each of which would have to be linked at start-up.
 */
public final class Dispatch {
  private final Object service;
  private final @Nullable Object[] arguments;
  private int next;
  private @Nullable Object result;

  private Dispatch(Object service, @Nullable Object[] arguments) {
    this.service = service;
    this.arguments = arguments;
  }

  /**
   * Returns the method's result, or null if it has none.
   *
   * @param service an instance of {@link Operation#service}
   */
  public static @Nullable Object call(
      Operation operation, Object service, @Nullable Object[] arguments) throws IOException {
    Dispatch dispatch = new Dispatch(service, arguments);
    dispatch.run(operation);
    return dispatch.result;
  }

  static Method methodOf(Operation operation) {
    AtomicReference<Method> called = new AtomicReference<>();
    Object recorder =
        Operations.proxy(
            operation.service(),
            (_, method, _) -> {
              called.set(method);
              Class<?> type = method.getReturnType();
              return type == void.class ? null : Array.get(Array.newInstance(type, 1), 0);
            });
    try {
      call(operation, recorder, new Object[0]);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return Objects.requireNonNull(called.get());
  }

  private void run(Operation operation) throws IOException {
    switch (operation) {
      case LIST -> result = library().list();
      case VERSIONS -> result = library().versions(arg());
      case IMAGE -> result = library().image(arg());
      case REMOVED -> result = library().removed(arg());
      case LOG -> result = library().log(arg(), arg());
      case SHOW -> result = library().show(arg());
      case SOFTWARE -> result = library().software(arg());
      case DIGEST -> result = library().digest(arg(), intArg(), arg());
      case LS -> library().ls(arg(), booleanArg(), arg());
      case CAT -> library().cat(arg(), arg());
      case EXPAND -> result = library().expand(arg());
      case TREE -> LibraryServices.of(library()).sendTree(arg(), arg(), arg());
      case TAR -> result = library().extractTar(arg(), arg(), arg());
      case COMPARE -> result = library().compare(arg(ImageReference.class), arg());
      case COMPARE_PATHS -> result = library().compare(arg(PathReference.class), arg());
      case PATCH -> library().patch(arg(ImageReference.class), arg(), arg());
      case PATCH_PATHS -> library().patch(arg(PathReference.class), arg(), arg());
      case SIMILARITY -> result = library().similarity(arg(), booleanArg());
      case SEARCH -> library().search(arg(), arg());
      case UNREAD_TEXT -> result = library().withUnreadText(arg());
      case SEARCH_PACKAGES -> library().searchPackages(arg(), arg());
      case INDEX_TEXT -> result = library().indexText(longArg(), arg());
      case PROVENANCE -> result = library().provenance(arg());
      case ANCESTORS -> result = library().ancestors(arg());
      case DERIVED -> result = library().derived(arg());
      case OUTDATED -> result = library().outdated();
      case CHECKIN -> result = library().checkIn(arg(GivenImage.class), arg(), arg());
      case CHECKIN_MACHINE -> result = library().checkIn(arg(GivenMachine.class), arg(), arg());
      case CHECKOUT -> result = library().checkOut(arg(), arg(), arg());
      case DISK -> result = library().openDisk(arg(ImageReference.class), intArg());
      case FILE -> result = library().openFile(arg());
      case SET_DEFAULT -> library().setDefault(arg(), intArg());
      case UNSET_DEFAULT -> library().unsetDefault(arg());
      case RENAME -> library().rename(arg(), arg());
      case REMOVE -> result = library().remove(arg(), booleanArg());
      case REMOVE_BUT_LAST -> result = library().removeAllButLast(arg(), intArg(), booleanArg());
      case REMOVE_BUT -> result = library().removeAllBut(arg(), arg(), booleanArg());
      case GC_WITHOUT -> result = library().gcWithout(arg(), arg(), arg());
      case LOCK -> library().setLocked(arg(), booleanArg());
      case LOCK_BY -> library().lock(arg(), arg(), booleanArg());
      case ACCESS -> library().changeAccess(arg(), arg());
      case SET_OWNER -> library().setOwner(arg(), arg());
      case ACCESS_UNKNOWN -> library().changeAccess(arg(), arg(), booleanArg());
      case SET_OWNER_UNKNOWN -> library().setOwner(arg(), arg(), booleanArg());
      case DESCRIBE -> library().describe(arg(), arg());
      case LABEL -> library().label(arg(), arg());
      case REINDEX -> result = library().reindex(arg(), arg());
      case SCAN_REPORT -> library().reportScan(arg(), arg());
      case CHUNK_SIZE -> result = library().chunkSize();
      case SETTINGS -> result = library().settings();
      case STATS -> result = library().stats();
      case GC -> result = library().gc(booleanArg(), arg());
      case GC_IF_DUE -> result = library().gcIfDue(arg());
      case OPTIMIZE -> result = library().optimize(arg(), booleanArg(), arg());
      case VERIFY -> result = library().verify(arg(VerifyRequest.class), arg());
      case LIVE -> result = live().list();
      case LIVE_FIND -> result = live().find(arg());
      case LIVE_CREATE -> live().create(arg(), arg(), arg(), arg());
      case LIVE_CREATE_EMPTY -> live().createEmpty(arg(), longArg());
      case LIVE_CREATE_IN_CLUSTER ->
          live().createInCluster(arg(), arg(), arg(), arg(), booleanArg());
      case LIVE_COMMIT -> result = live().commit(arg(), arg(), arg());
      case LIVE_RESIZE -> live().resize(arg(), longArg());
      case LIVE_TAKE_OVER -> live().takeOver(arg());
      case LIVE_DISCARD -> live().discard(arg());
      case LIVE_FORCE_TAKE_OVER -> live().forceTakeOver(arg());
      case LIVE_FORCE_DISCARD -> live().forceDiscard(arg());
      case TRANSFER_OFFER -> result = transfer().offer(arg());
      case TRANSFER_NEEDED -> transfer().needed(arg(), arg(), arg());
      case TRANSFER_SEND -> transfer().send(arg(), arg(), arg(), arg());
      case TRANSFER_IMAGES -> result = transfer().images();
      case TRANSFER_KNOWN -> result = transfer().known(arg());
      case TRANSFER_MISSING -> result = transfer().missing(arg(), arg());
      case TRANSFER_PROBE -> result = transfer().probe(booleanArg());
      case TRANSFER_PUT -> transfer().put(arg(), arg());
      case TRANSFER_FINISH -> result = transfer().finish(arg(), arg(), arg(), arg());
      case TRANSFER_FINISH_KEEPING_DEFAULT ->
          result = transfer().finishKeepingDefault(arg(), arg(), arg(), arg());
      case TRANSFER_ADOPT_OPTIONS -> result = transfer().adoptOptions(arg(), arg());
      case TRANSFER_ADOPT -> result = transfer().adopt(arg(), booleanArg());
      case CONTENTS_POPULAR -> contents().popular(longArg(), arg(), arg());
      case CONTENTS_NEAR -> result = contents().near(arg(), arg());
      case CONTENTS_MAP -> contents().map(arg(), intArg(), arg());
      case CONTENTS_SEND -> contents().send(arg(), arg(), arg());
      case BACKUPS -> result = backups().list();
      case BACKUP_STORE_ID -> result = backups().storeId();
      case BACKUP_REPORT -> backups().report(arg());
      case BACKUP_CHECK -> backups().record(arg(), arg());
      case BACKUP_STORE_LOCATION -> result = backups().locationId();
      case BACKUP_FORGET -> backups().forget(arg());
      case BACKUP_STORE_ENCRYPTED -> result = backups().isEncrypted();
      case BACKUP_STORE_ACCEPTS -> result = backups().acceptsEncryptedSources();
      case NIGHTLY_RECORD -> backups().recordRun(arg());
      case NIGHTLY_PROGRESS -> backups().recordProgress(arg());
      case NIGHTLY_LATEST -> result = backups().latestRuns();
      case NIGHTLY_RUNS -> result = backups().runsOn(arg());
      case BACKUP_MIRRORS -> result = backups().mirrors();
      case BACKUP_COPIES -> result = backups().copies();
      case BACKUP_RECORD_COPIES -> backups().recordCopies(arg(), arg(), arg());
      case COVERAGE_VERSION -> result = coverage().ofVersion(arg());
      case COVERAGE_PATH -> result = coverage().ofPath(arg());
      case COVERAGE_IMAGES -> result = coverage().ofImages(arg(), booleanArg());
      case COVERAGE_SAME_UNREAD -> result = coverage().sameUnread(arg(), arg());
      case COVERAGE_PACKAGES -> result = coverage().ofPackages(arg(), booleanArg());
      case QUICK_SOFTWARE -> result = inspection().softwareWithoutSearch(arg());
      case DIFFERENCES -> inspection().differences(arg(), arg(), arg(), arg());
      case DIFFERENCES_BELOW -> inspection().differencesBelow(arg(), arg(), arg(), arg());
      case PREVIEW_EXTRACTION -> result = inspection().previewExtraction(arg(), arg());
      case ALL_VERSIONS -> result = inspection().allVersions(booleanArg());
      case IMAGES_WITH_NOTE -> result = inspection().imagesWithNote(arg());
      case UNBOOTABLE -> result = inspection().unbootable(arg());
      case CLOUD_VERSIONS -> result = inspection().cloudVersions(arg());
      case EDIT_BEGIN -> edits().requireCheckIn(arg());
      case EDIT_PARTS -> edits().sendParts(arg(), arg(), booleanArg(), intArg(), arg());
      case EDIT_FINISH -> result = edits().checkInChanges(arg(), arg(), arg());
      case RELEASE_IMAGES -> result = releases().changeable();
      case RELEASE_PRESERVED -> result = releases().preserved();
      case RELEASE_OPTIONS -> result = releases().options(arg());
      case RELEASE_SAVE_OPTIONS -> releases().saveOptions(arg(), arg());
      case RELEASE_BEGIN -> releases().requireRelease(arg());
      case RELEASE_HOLD -> result = releases().holdDefault(arg());
      case RELEASE_RECORD -> releases().record(arg());
      case RELEASE_FINISH -> result = releases().release(arg());
      case RELEASE_DISCARD -> releases().discard(arg());
      case RELEASE_RECORD_ATTEMPT -> releases().recordAttempt(arg(), arg());
      case RELEASE_ATTEMPTS -> result = releases().attempts(arg(), intArg());
      case RELEASE_RECORD_EVIDENCE -> releases().recordEvidence(arg(), arg(), arg());
      case RELEASE_ATTEMPTS_WITH_EVIDENCE -> result = releases().attemptsWithEvidence(arg());
      case RELEASE_EVIDENCE -> result = releases().evidence(arg(), arg());
      case RELEASE_RECORD_RUN -> releases().recordRun(longArg(), arg(), booleanArg());
      case RELEASE_RECORD_TIMER -> releases().recordTimer(arg(), arg(), arg());
      case SPACE_ESTIMATE -> result = space().estimate();
      case SPACE_MEASURE -> result = space().measure(arg());
      case VERIFY_VERSION -> result = recovery().verify(arg(), arg());
      case UNDELETE -> result = recovery().undelete(arg(), arg());
      case PURGE -> recovery().purge(arg(), arg());
      case PROTECT -> result = recovery().setProtected(arg(), booleanArg());
      case PLAN_BY_ARRIVAL -> result = recovery().planByArrival(arg(), arg(), longArg());
      case REMOVE_WITH_GRACE -> recovery().removeWithGrace(arg());
      case ACCEPT_LOST_RECORDS -> result = recovery().acceptLostRecords();
      case PUBLICATIONS -> result = publishing().list();
      case PUBLISH -> result = publishing().publish(arg(), arg());
      case UNPUBLISH -> publishing().unpublish(arg(), arg());
      case PUBLISHING -> publishing().setEnabled(booleanArg());
      case USERS -> result = accounts().accounts();
      case USER_ADD -> accounts().addAccount(arg(), arg());
      case USER_CHANGE -> accounts().changeAccount(arg());
      case USER_REMOVE -> accounts().removeAccount(arg());
      case USER_PASSWORD -> accounts().setPassword(arg(), arg(), arg());
      case TOKENS -> result = accounts().tokens();
      case TOKEN_CREATE -> result = accounts().createToken(arg());
      case TOKEN_REVOKE -> accounts().revokeToken(arg());
      // With this label, the compiler requires a case for every operation.
      case null -> throw new NullPointerException();
    }
  }

  /**
   * The next argument, which was decoded and checked against the parameter's type and nullness. For
   * the recording proxy, which gets no arguments, it is null.
   */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"})
  private <T> T arg() {
    return next < arguments.length ? (T) arguments[next++] : null;
  }

  /** Selects one of several overloaded methods. */
  private <T> T arg(Class<T> type) {
    return type.cast(arg());
  }

  private int intArg() {
    return Objects.requireNonNullElse(arg(Integer.class), 0);
  }

  private long longArg() {
    return Objects.requireNonNullElse(arg(Long.class), 0L);
  }

  private boolean booleanArg() {
    return Objects.requireNonNullElse(arg(Boolean.class), false);
  }

  private Library library() {
    return (Library) service;
  }

  private LiveService live() {
    return (LiveService) service;
  }

  private Transfer transfer() {
    return (Transfer) service;
  }

  private Contents contents() {
    return (Contents) service;
  }

  private BackupRecords backups() {
    return (BackupRecords) service;
  }

  private Coverage coverage() {
    return (Coverage) service;
  }

  private Inspection inspection() {
    return (Inspection) service;
  }

  private EditService edits() {
    return (EditService) service;
  }

  private ReleaseService releases() {
    return (ReleaseService) service;
  }

  private SpaceService space() {
    return (SpaceService) service;
  }

  private RecoveryService recovery() {
    return (RecoveryService) service;
  }

  private PublishService publishing() {
    return (PublishService) service;
  }

  private AccountService accounts() {
    return (AccountService) service;
  }
}
