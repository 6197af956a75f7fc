package io.intarsia.nightly.setup;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.NearestName;
import io.intarsia.nightly.InheritedRetention;
import io.intarsia.nightly.NightlyHost;
import io.intarsia.nightly.StoreConnection;
import io.intarsia.nightly.VmTables;
import io.intarsia.nightly.settings.Key;
import io.intarsia.nightly.settings.NightlySettings;
import io.intarsia.nightly.settings.SettingsDraft;
import io.intarsia.nightly.setup.SetupReport.Login;
import io.intarsia.nightly.setup.SetupRequest.Setting;
import io.intarsia.nightly.setup.SshDestination.HostKey;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.ssh.SshAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Carries out {@code nightly --set}. The whole request is checked before anything is written. */
public record Setup(
    SettingsDraft draft,
    SetupRequest request,
    Function<NightlySettings, NightlyHost> hosts,
    Consumer<String> warnings) {

  private static final Duration WARNING_TIMEOUT = Duration.ofSeconds(10);

  public SetupReport run() throws IOException {
    StoreSetup.requireNoMirror(request.text(Key.STORE.text()));
    String recovered = draft.settings().store().recoverFrom();
    for (Setting each : request.settings()) {
      if (each.vm() == null && each.key() != Key.SMTP) {
        draft.set(null, each.key(), each.values());
      }
    }
    if (recovered != null
        && !draft.settings().isOn(Key.RECOVER_FROM)
        && !request.has(Key.MIRROR.text())) {
      ForgottenMirror.add(draft, recovered, warnings);
    }
    MailSetup mail = new MailSetup(draft, request);
    mail.prepare();
    StoreSetup store = new StoreSetup(draft, request, warnings);
    RecoverySetup recovery = new RecoverySetup(draft, request, hosts, warnings);
    boolean createsStore = !recovery.prepare() && store.prepare() && !recovery.replacesNewStore();
    VmTables tables = setForVms();
    draft.check();
    NightlySettings settings = draft.settings();
    List<String> timerChanges = Schedule.of(settings).changes(request);
    List<SshDestination> destinations = sshDestinations(settings);
    Map<SshDestination, HostKey> hostKeys = confirmedHostKeys(destinations);

    boolean takesOver =
        !createsStore
            && (draft.hasChanged(Key.STORE)
                || (draft.hasChanged(Key.RECOVER_FROM) && settings.isOn(Key.RECOVER_FROM)));
    if (takesOver) {
      new InheritedRetention(settings, hosts.apply(settings).name()).begin();
    }
    List<String> changed = new ArrayList<>();
    for (Map.Entry<SshDestination, HostKey> each : hostKeys.entrySet()) {
      each.getKey().accept(each.getValue());
      changed.add(SetupRequest.HOST_KEY);
    }
    String created = createsStore ? settings.store().location() : null;
    String recoveryKey = createsStore ? store.create() : null;

    // The recovery key cannot be shown again, so no error may escape once the store exists.
    List<Login> logins = List.of();
    String error = null;
    boolean isSaved = false;
    try {
      if (mail.savePassword()) {
        changed.add(SetupRequest.SMTP_PASSWORD);
      }
      recovery.saveKey();
      store.recordDecision();
      draft.save();
      isSaved = true;
      if (draft.hasChanged(Key.RECOVER_FROM)) {
        ForgottenMirror.remember(settings);
      }
      if (tables != null) {
        tables.update(settings);
        tables.remember(_ -> {}); // the job warns if it cannot either
      }
      changed.addAll(0, draft.changed());
      Optional.ofNullable(settings.environmentWarning()).ifPresent(warnings);
      logins = destinations.stream().map(Login::prepare).toList();
      setTimer(timerChanges, changed);
    } catch (IOException | RuntimeException e) {
      if (!createsStore && !isSaved) {
        throw e;
      }
      error =
          (isSaved
                  ? "the settings were saved, but the timer was not set up: "
                  : "the store was created, but the settings were not saved: ")
              + (e instanceof IOException ? Failure.of(e).message() : Failure.internalError(e));
    }
    if (!createsStore && concernsRetention()) {
      warnOfInheritedRetention(settings);
    }
    return new SetupReport(changed, created, recoveryKey, logins, error);
  }

  private boolean concernsRetention() {
    List<Key> keys =
        new ArrayList<>(
            List.of(Key.STORE, Key.RECOVER_FROM, Key.REPLACE_RETENTION, Key.MANUAL_DAYS));
    keys.addAll(Key.KEEP);
    keys.addAll(Key.PUSH_KEEP);
    return request.settings().stream().map(Setting::key).anyMatch(keys::contains);
  }

  private void warnOfInheritedRetention(NightlySettings settings) {
    NightlyHost host = hosts.apply(settings);
    InheritedRetention inheritance = new InheritedRetention(settings, host.name());
    try (StoreConnection store =
        new StoreConnection(host, settings.store().location(), WARNING_TIMEOUT)) {
      var listed = store.call(library -> StoredBackups.listBriefly(library.backups()));
      List<Vm> defined = host.vms();
      new VmTables(settings, defined, listed, store).follow();
      List<Vm> vms = inheritance.expectedVms(defined, listed);
      inheritance.warnings(inheritance.otherJobs(store, vms), vms).forEach(warnings);
    } catch (IOException e) {
      DebugLog.ignored("cannot read the store's policies", e); // the job and its test warn too
    }
  }

  /** Settings can be removed for any name, but a table for an unknown VM would fail the job. */
  private @Nullable VmTables setForVms() throws IOException {
    List<Setting> wanted = request.settings().stream().filter(each -> each.vm() != null).toList();
    if (wanted.isEmpty()) {
      return null;
    }
    VmTables tables = tables(draft.settings());
    tables.rename(
        draft,
        wanted.stream().map(each -> String.valueOf(each.vm())).toList(),
        wanted.stream().allMatch(each -> each.values().isEmpty()));
    List<Vm> known = tables.known();
    List<String> names = known.stream().map(Vm::name).toList();
    for (Setting each : wanted) {
      String word = Objects.requireNonNull(each.vm());
      Vm vm = known.stream().filter(it -> it.is(word)).findFirst().orElse(new Vm("", word));
      boolean isShared = names.indexOf(vm.name()) != names.lastIndexOf(vm.name());
      boolean hadTable = draft.hasTable(vm);
      draft.set(isShared ? new Vm(vm.uuid(), word) : vm, each.key(), each.values());
      if (!known.contains(vm) && !hadTable && draft.hasTable(vm)) {
        throw new LibraryException(
            "there is no VM '" + word + "'" + NearestName.question(word, names));
      }
    }
    return tables;
  }

  private VmTables tables(NightlySettings settings) {
    NightlyHost host = hosts.apply(settings);
    List<Vm> own = List.of();
    try {
      own = host.vms();
    } catch (IOException e) {
      warnings.accept(Failure.of(e).message());
    }
    try (StoreConnection store =
        new StoreConnection(host, settings.store().location(), JobStatus.STORE_TIMEOUT)) {
      try {
        return new VmTables(settings, own, store.call(library -> library.backups().list()), store);
      } catch (IOException e) {
        return new VmTables(settings, own, List.of(), store); // the store may be new
      }
    }
  }

  private static List<SshDestination> sshDestinations(NightlySettings settings) throws IOException {
    List<SshDestination> destinations = new ArrayList<>();
    boolean isEncrypted = StoreSetup.key(settings).isConfigured();
    for (String url : settings.general().push().destinations()) {
      SshAddress address = SshAddress.parse(url);
      if (address != null) {
        destinations.add(new SshDestination(address, settings.environment(), isEncrypted));
      }
    }
    return destinations;
  }

  /** The unknown host keys that have the fingerprints in the request. */
  private Map<SshDestination, HostKey> confirmedHostKeys(List<SshDestination> destinations)
      throws IOException {
    List<String> wanted = request.list(SetupRequest.HOST_KEY);
    Map<SshDestination, HostKey> keys = new HashMap<>();
    for (SshDestination each : destinations) {
      try {
        HostKey key = wanted.isEmpty() ? null : each.unknownHostKey();
        if (key != null && wanted.contains(key.fingerprint())) {
          keys.put(each, key);
        }
      } catch (IOException e) {
        warnings.accept(each.address() + ": " + Failure.of(e).message());
      }
    }
    for (String fingerprint : wanted) {
      if (keys.values().stream().noneMatch(key -> key.fingerprint().equals(fingerprint))) {
        throw new LibraryException(
            "nothing was changed, because no SSH destination has presented a new host key with the"
                + " fingerprint "
                + fingerprint);
      }
    }
    return keys;
  }

  /** The timer comes last, so that no run has the old settings. */
  private void setTimer(List<String> wanted, List<String> changed) throws IOException {
    for (String name : wanted) {
      if (name.equals(SetupRequest.TIME)) {
        Schedule.setTime(request.text(name), warnings);
      } else {
        Schedule.enable(request.isTrue(name));
      }
      changed.add(name);
    }
  }
}
