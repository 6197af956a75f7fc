package io.intarsia.backup.restore;

import io.intarsia.backup.PendingRollback;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Uninterrupted;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.definition.Definition;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.restore.definition.Host;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.backup.restore.host.DomainDefiner;
import io.intarsia.backup.restore.host.HostFindings;
import io.intarsia.backup.restore.host.Networks;
import io.intarsia.backup.take.OtherHost;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.AlertingWarning;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.BaseCopyFiles;
import io.intarsia.live.LiveService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a VM from a backup, without overwriting anything. It checks the host and defines the VM
 * before it creates any disk. A failure until the disks are complete leaves nothing behind; after
 * that, everything is kept.
 *
 * @param environment locates the directories of a session libvirt
 * @param progress also receives the warnings
 */
public record Restore(
    LibraryServices library, Virsh virsh, Map<String, String> environment, Progress progress) {

  /**
   * What a restore would create.
   *
   * @param notes what would be omitted or adapted
   * @param suggestedDirectory a good place for copies of the disks
   */
  public record Plan(
      ImageReference version,
      Identity identity,
      Definition definition,
      List<String> notes,
      Map<String, DiskSource> disks,
      Path suggestedDirectory) {}

  /** A backup that has been checked against the host, and adapted to it. */
  private record Prepared(
      RestoreRequest request,
      Map<String, Xml> encryption,
      ImageReference version,
      StoredMachine machine,
      Hypervisor hypervisor,
      Xml domain,
      Identity identity,
      Definition definition,
      RestoreTargets places,
      NewDeviceFiles devices,
      StoredBootFiles bootFiles,
      Map<String, Path> bootPlaces,
      UefiVariables variables,
      boolean variablesFit,
      boolean autostart,
      HostFindings findings) {
    List<String> notes() {
      return Stream.concat(findings.changes().stream(), definition.notes().stream()).toList();
    }
  }

  /** Makes the checks of {@link #run} that change nothing. libvirt does not see the definition. */
  public Plan plan(RestoreRequest request) throws IOException {
    try (LiveService live = LiveService.of(library)) {
      Prepared vm = prepare(request, live);
      return new Plan(
          vm.version(),
          vm.identity(),
          vm.definition(),
          vm.notes(),
          vm.places().disks(),
          vm.hypervisor().diskDirectory(Xml.parse(vm.machine().definition()).text("uuid")));
    }
  }

  public Restored run(RestoreRequest asked) throws IOException {
    try (LiveService live = LiveService.of(library);
        Undo atEnd = new Undo(progress::note);
        Undo undo = new Undo(progress::note);
        Undo diskUndo = new Undo(progress::note)) {
      Prepared vm = prepare(asked, live);
      RestoreRequest request = vm.request();
      if (request.moveTo() != null) {
        undo.createDirectories(request.moveTo().toAbsolutePath());
      }
      define(vm.identity(), vm.definition(), vm.hypervisor().host(), vm.findings(), undo);
      createVariables(vm, undo);
      vm.devices().write(undo, progress::note);
      vm.bootFiles().write(vm.bootPlaces(), undo);
      Restored.Server server =
          new NewDisks(library, live, vm.hypervisor(), request.disks())
              .make(
                  vm.version(),
                  vm.places(),
                  vm.encryption(),
                  new EncryptedCopy(virsh, Xml.parse(vm.definition().text()), progress),
                  diskUndo,
                  atEnd,
                  progress);
      undo.keepAll();
      try {
        return finish(request, vm, live, server, diskUndo.keepAll());
      } catch (IOException e) {
        if (!(e instanceof LibraryException)) {
          progress.note(
              vm.identity().name()
                  + " was already restored, and is kept; it may not have been started");
        } else if (Thread.currentThread().isInterrupted()) {
          progress.note(String.valueOf(e.getMessage()));
        }
        throw e;
      }
    }
  }

  private Prepared prepare(RestoreRequest request, LiveService live) throws IOException {
    VersionDetails details = new BackupFinder(library, progress::note).find(request.backup());
    ImageReference version =
        new ImageReference(details.summary().image(), details.summary().version());
    StoredMachine machine = machine(library, details);
    Hypervisor hypervisor = new Hypervisor(virsh, environment);
    Host host = hypervisor.host();
    Xml domain = Xml.parse(Objects.requireNonNullElse(request.definition(), machine.definition()));
    Xml rollback = PendingRollback.of(domain); // a safety backup has one
    PendingRollback.set(domain, null);
    String otherHost =
        request.isOriginalGone()
            ? null
            : OtherHost.ofNewest(library, version.name(), machine, virsh.run("hostname").strip());
    Identity identity =
        Identity.of(
            Xml.parse(machine.definition()), domain, host, request.name(), otherHost != null);
    HostFindings findings = new HostFindings();
    EncryptedDisks encrypted = EncryptedDisks.of(machine, domain);
    if (!encrypted.isEmpty() && request.decrypted()) {
      encrypted.recordDecrypted(domain);
    } else if (!encrypted.isEmpty() && request.moveTo() != null) {
      request = request.copyingTo(request.moveTo());
      findings.changes().add("the disks are copied before the VM starts, because one is encrypted");
    }
    Map<String, Xml> encryption =
        request.decrypted() ? Map.of() : encrypted.require(virsh, request.disks());
    UefiVariables variables = UefiVariables.of(machine);
    boolean variablesFit = hypervisor.adapt(domain, variables.size(), request.trusted(), findings);
    Networks networks = Networks.of(virsh);
    networks.map(domain, request.networks(), findings);
    if (request.disks() instanceof RestoreRequest.Copies(Path directory)) {
      NewDisks.requireWritable(directory);
    } else if (hypervisor.enforcesSelinux()) {
      findings.obstacles().add("SELinux denies QEMU access to live images (use --copy DIR)");
    }
    if (library.isMirror()
        && request.disks() instanceof RestoreRequest.Program
        && request.moveTo() == null
        && !BaseCopyFiles.fits(details.summary().dataBytes(), library.directory())) {
      progress.note(
          AlertingWarning.BASE_NOT_COPIED.with(
              "the VM loses its disks if the mirrored store removes %s; free space in %s, or move the disks to files"
                  .formatted(version, library.directory())));
    }
    RestoreTargets places =
        new NewDisks(library, live, hypervisor, request.disks()).places(identity.name(), machine);
    NewDeviceFiles devices =
        NewDeviceFiles.of(machine, domain, identity.uuid(), places, hypervisor.directories());
    devices.check(virsh, findings);
    StoredBootFiles bootFiles = StoredBootFiles.of(library, details, machine);
    Map<String, Path> bootPlaces = bootFiles.places(domain, places, hypervisor.directories());
    Definition.Storage storage =
        new Definition.Storage(
            places.disks(),
            UefiVariables.areUsedBy(domain) ? places.variables() : null,
            devices.media(),
            bootPlaces,
            encryption);
    Definition definition =
        Definition.of(domain.toString(), identity, storage, host, request.trusted());
    if (otherHost != null) {
      definition = definition.disconnectedFrom(otherHost);
    }
    networks.check(Xml.parse(definition.text()), findings);
    reportObstacles(findings, request.start());
    boolean autostart =
        rollback == null ? machine.autostart() : rollback.get("autostart").equals("true");
    return new Prepared(
        request,
        encryption,
        version,
        machine,
        hypervisor,
        domain,
        identity,
        definition,
        places,
        devices,
        bootFiles,
        bootPlaces,
        variables,
        variablesFit,
        autostart,
        findings);
  }

  private void createVariables(Prepared vm, Undo undo) throws IOException {
    if (!UefiVariables.areUsedBy(vm.domain())) {
      return;
    }
    if (vm.variables().size() == 0) {
      progress.note(
          "the backup has no usable UEFI variables; the firmware starts with its defaults");
    } else if (vm.variablesFit()) {
      vm.variables()
          .create(
              vm.places().variables(),
              vm.domain(),
              virsh,
              vm.identity().uuid(),
              undo,
              vm.findings());
    }
  }

  /** Starts the VM and moves its disks, if requested. */
  private Restored finish(
      RestoreRequest request,
      Prepared vm,
      LiveService live,
      Restored.@Nullable Server server,
      Undo diskRemoval)
      throws IOException {
    Identity identity = vm.identity();
    Hypervisor hypervisor = vm.hypervisor();
    boolean autostart = vm.autostart() && enableAutostart(identity, vm.findings());
    String error = request.start() ? start(identity) : null;
    boolean started = request.start() && error == null;
    if (!started && server != null && hypervisor.lacksAppArmorRule()) {
      progress.note("AppArmor may deny QEMU access to live images; see docs/guides/restore.md");
    }
    RestoreTargets places = vm.places();
    if (started && server != null && request.moveTo() != null) {
      RestoreRequest.Copies copies = new RestoreRequest.Copies(request.moveTo());
      places =
          new NewDisks(library, live, hypervisor, copies).places(identity.name(), vm.machine());
      DiskMove move = new DiskMove(virsh, identity.uuid(), progress);
      move.run(places.disks(), server);
      diskRemoval.close();
      move.resetErrorPolicies(vm.domain(), places.disks().keySet());
    }
    Definition definition = vm.definition();
    return new Restored(
        vm.version(),
        identity,
        new Definition(
            definition.text(), definition.granted(), vm.notes(), definition.disconnectedMacs()),
        places.disks(),
        places.copies() ? null : server,
        hypervisor.directories().images(),
        autostart,
        started,
        error);
  }

  static StoredMachine machine(LibraryServices library, VersionDetails version) throws IOException {
    StoredMachine machine = StoredMachine.of(library, version);
    if (machine == null) {
      throw new LibraryException(
          new ImageReference(version.summary().image(), version.summary().version())
              + " is not a backup of a VM, so it has no VM definition; use 'intarsia checkout' or"
              + " 'intarsia clone' to get its disks");
    }
    return machine;
  }

  /** They are fatal only if the VM is to be started. */
  private void reportObstacles(HostFindings findings, boolean start) throws LibraryException {
    if (start && !findings.obstacles().isEmpty()) {
      throw new LibraryException(
          "nothing was restored, because the VM could not start on this host: "
              + String.join("; ", findings.obstacles())
              + ". Use --no-start to restore the VM anyway");
    }
    findings.obstacles().forEach(each -> progress.note("the VM cannot start yet: " + each));
  }

  /** libvirt would replace a VM that has the same name and UUID. */
  private void define(
      Identity identity, Definition definition, Host host, HostFindings findings, Undo undo)
      throws IOException {
    if (host.names().contains(identity.name()) || host.uuids().contains(identity.uuid())) {
      throw new LibraryException(
          "a VM named '"
              + identity.name()
              + "' was defined by another process during the restore; run the command again to"
              + " restore the backup as a separate VM");
    }
    undo.add("the VM " + identity.uuid(), () -> undefine(identity.uuid()));
    Uninterrupted.run(new DomainDefiner(virsh, definition.text(), findings)::define);
  }

  private void undefine(String uuid) throws IOException {
    if (!virsh.run("list", "--uuid", "--all").contains(uuid)) {
      return;
    }
    try {
      virsh.run("undefine", uuid, "--keep-nvram", "--keep-tpm"); // the original may have left one
    } catch (LibvirtException e) {
      DebugLog.retry("cannot undefine the VM", e);
      virsh.run("undefine", uuid, "--keep-nvram"); // libvirt before 8.9
    }
  }

  private boolean enableAutostart(Identity identity, HostFindings findings) throws IOException {
    if (identity.besideOriginal()) {
      findings.changes().add("autostart is off, because the original VM still exists");
      return false;
    }
    try {
      virsh.run("autostart", identity.uuid());
      return true;
    } catch (LibvirtException e) {
      progress.note("autostart could not be enabled: " + e.getMessage());
      return false;
    }
  }

  /** Returns libvirt's error, or null if the VM runs. */
  private @Nullable String start(Identity identity) throws IOException {
    try {
      virsh.run("start", identity.uuid());
      return null;
    } catch (LibvirtException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
