package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.IoAction;
import io.intarsia.cli.Polling;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImages;
import io.intarsia.live.LiveService.DiscardRequest;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * What happens to a VM between its {@link DisturbedMigration}s. Each incident begins and ends with
 * a paused guest, whose disks are on its host.
 */
final class Incidents {
  /** More than an NBD server executes at once, so that some remain unread. */
  private static final int MANY_WRITES = 20;

  enum Incident {
    /** A destination is killed after it has issued writes, and the source continues. */
    KILLED_CLIENT,
    /** A copy of the VM tries to write, and then stays paused during later migrations. */
    REFUSED_COPY,
    /** A copy of the VM has read only the first sector when the VM is to migrate. */
    IDLE_COPY,
    /** The VM migrates twice without making a request. */
    QUICK_MIGRATIONS,
    /** The node restarts, and a disk that has not reconnected is resized and discarded. */
    IDLE_DISK,
    /** The VM is shut down, a disk is resized, and the VM starts on another host. */
    RESIZE,
    /** The same, but a disk is committed, discarded and cloned again. */
    DISCARD,
    /** One disk is committed, and the host dies. */
    DEAD_HOST
  }

  final TwoNodes nodes;
  final SimulatedGuest guest;
  int migrations;

  private final List<SimulatedNode> hosts;
  private final Random random;
  private final List<SimulatedVm> copies = new ArrayList<>();

  Incidents(TwoNodes nodes, List<SimulatedNode> hosts, List<String> disks, Random random)
      throws IOException {
    this.nodes = nodes;
    this.hosts = hosts;
    this.random = random;
    this.guest = new SimulatedGuest(nodes, disks, random.nextLong());
  }

  /** Returns the host to which the VM is to migrate next. */
  SimulatedNode run(Incident incident) throws Exception {
    System.out.println(incident);
    String disk = anyDisk();
    SimulatedNode other = otherHost();
    switch (incident) {
      case KILLED_CLIENT -> killClient(other, disk);
      case REFUSED_COPY -> refuseCopy(other, disk);
      case IDLE_COPY -> migrateBesideIdleCopy(other);
      case QUICK_MIGRATIONS -> migrateTwice(other);
      case IDLE_DISK -> changeIdleDisk(disk);
      case RESIZE -> resize(disk, other);
      case DISCARD -> discard(disk, other);
      case DEAD_HOST -> killHost(disk, other);
    }
    return incident == Incident.KILLED_CLIENT ? other : otherHost();
  }

  String anyDisk() {
    return guest.disks.get(random.nextInt(guest.disks.size()));
  }

  SimulatedNode otherHost() {
    return hosts.get((hosts.indexOf(guest.vm().host) + 1 + random.nextInt(2)) % hosts.size());
  }

  SimulatedNode third(SimulatedNode one, SimulatedNode other) {
    return hosts.stream().filter(host -> !List.of(one, other).contains(host)).toList().getFirst();
  }

  private LiveImages images() {
    return guest.vm().host.running().images;
  }

  /** Starts a VM. Its node may refuse that while it finds out that another client has left. */
  SimulatedVm start(SimulatedNode host) throws IOException {
    List<SimulatedVm> started = new ArrayList<>();
    Polling.eventually(() -> {
      try {
        return started.add(new SimulatedVm(host, guest.disks));
      } catch (LibraryException e) {
        System.out.println("a VM did not start: " + e.getMessage());
        return false;
      }
    });
    return started.getFirst();
  }

  /**
   * Like libvirt, resumes the destination before it ends the source. That may not finish while the
   * source's node is cut off.
   */
  Future<?> switchTo(SimulatedVm next, boolean resumes) throws IOException {
    SimulatedVm previous = guest.vm();
    guest.flush();
    guest.moveTo(next);
    if (resumes) {
      guest.resume();
    }
    migrations++;
    return inBackground(previous::close);
  }

  static Future<?> inBackground(IoAction action) {
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          action.run();
          return true;
        });
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** Until the former hosts know of the move, a slow database makes them refuse a migration. */
  void awaitDisks() throws IOException {
    SimulatedNode home = guest.vm().host;
    Polling.eventually(() -> guest.hasFailed() || hasDisks(home));
    for (SimulatedNode host : hosts) {
      Polling.eventually(() ->
          guest.hasFailed()
              || host.equals(home)
              || host.running().isDead
              || Collections.disjoint(host.liveImagesHere(), guest.disks));
    }
  }

  private void killClient(SimulatedNode host, String disk) throws IOException {
    SimulatedVm killed = start(host);
    killed.issueWrites(disk, SimulatedGuest.QUIET_BLOCK, random.nextBoolean() ? 1 : MANY_WRITES);
    killed.kill();
    guest.write(disk, SimulatedGuest.QUIET_BLOCK);
  }

  private void refuseCopy(SimulatedNode host, String disk) throws Exception {
    SimulatedVm copy = start(host);
    copy.issueWrites(disk, SimulatedGuest.QUIET_BLOCK, 1);
    guest.resume();
    assertThatThrownBy(() -> copy.awaitWrite(disk)).isInstanceOf(AccessDeniedException.class);
    guest.pause();
    copies.add(copy);
  }

  /** Resumes the paused copies, which must still be unable to write, and ends some of them. */
  void resumeCopies() throws IOException {
    for (SimulatedVm copy : List.copyOf(copies)) {
      for (String disk : guest.disks) {
        assertThatThrownBy(
                () -> copy.write(disk, SimulatedGuest.QUIET_BLOCK, -1, nodes.copy(disk).clone()),
                "a copy of the VM has written to %s",
                disk)
            .isInstanceOf(IOException.class);
      }
      if (random.nextInt(3) == 0) {
        copies.remove(copy);
        copy.close();
      }
    }
  }

  private void migrateBesideIdleCopy(SimulatedNode host) throws Exception {
    try (SimulatedVm _ = start(host)) {
      assertThatThrownBy(() -> new SimulatedVm(otherHost(), guest.disks))
          .hasMessageContaining("already waiting");
      guest.work();
    }
  }

  private void migrateTwice(SimulatedNode first) throws Exception {
    switchTo(start(first), false).get();
    SimulatedVm last = start(otherHost());
    if (random.nextBoolean()) {
      guest.work();
    }
    switchTo(last, false).get();
    guest.work();
    awaitDisks();
  }

  private void changeIdleDisk(String disk) throws IOException {
    guest.vm().host.restart();
    assertThatThrownBy(() -> images().discard(disk)).hasMessageContaining("may reconnect");
    assertThatThrownBy(() -> images().resize(disk, 1 << 30)).hasMessageContaining("may reconnect");
  }

  private void shutDown() throws IOException {
    guest.flush();
    guest.vm().close();
    for (String disk : guest.disks) {
      Polling.eventually(() -> images().find(disk).usedBy() == null);
    }
  }

  private void resize(String disk, SimulatedNode next) throws Exception {
    shutDown();
    images().resize(disk, guest.grow(disk));
    boot(next);
  }

  private void discard(String disk, SimulatedNode next) throws Exception {
    guest.work();
    shutDown();
    int version =
        Objects.requireNonNull(images().commit(disk, "saved", null, Progress.none())).version();
    images().discard(disk);
    images().create(disk, new ImageReference("saved", version), null, null);
    boot(next);
  }

  private void boot(SimulatedNode host) throws Exception {
    guest.moveTo(start(host));
    guest.work();
    awaitDisks();
    LiveRecords records = host.running().library.liveRecords();
    Polling.eventually(() -> guest.disks.size() == 1 || !records.groups().isEmpty());
  }

  private void killHost(String disk, SimulatedNode next) throws Exception {
    guest.work();
    images().commitPrivately(guest.disks); // as an automatic commit does
    guest.work();
    images().commit(disk, "saved", null, Progress.none());
    guest.work();
    guest.vm().host.kill();
    guest.vm().kill();
    recover(guest.vm().host, next);
  }

  /** Resumes the VM on another host. The dead one then returns, or is replaced. */
  void recover(SimulatedNode dead, SimulatedNode next) throws Exception {
    takeOver(dead, next);
    if (random.nextBoolean()) {
      replace(dead);
      return;
    }
    dead.restart();
    awaitDisks();
    for (String name : dead.liveImagesHere()) {
      discardLeftover(dead, name);
    }
    assertThat(hasDisks(next)).isTrue();
  }

  void takeOver(SimulatedNode dead, SimulatedNode next) throws Exception {
    nodes.declareDead(dead);
    resumeOn(next);
  }

  /** Takes the disks from a host that counts as gone, and boots the guest. */
  void resumeOn(SimulatedNode next) throws IOException {
    Polling.eventually(() -> {
      for (String disk : guest.disks) {
        try {
          next.running().images.takeOver(disk);
        } catch (IOException e) {
          System.out.println("takeover: " + e.getMessage());
        }
      }
      return hasDisks(next);
    });
    guest.recoverOn(start(next));
  }

  /** Replaces a dead host, whose disk is lost, and discards what the store knows of that. */
  void replace(SimulatedNode dead) throws IOException {
    for (SimulatedVm copy : copies) {
      if (copy.host.equals(dead)) {
        copy.kill();
      }
    }
    copies.removeIf(SimulatedVm::hasEnded);
    String id = dead.id();
    dead.replace();
    for (LiveRecord live : dead.running().library.liveRecords().list()) {
      if (live.home() != null && live.home().id().equals(id)) {
        discardLeftover(dead, live.name());
      }
    }
    awaitDisks();
  }

  private static void discardLeftover(SimulatedNode host, String name) throws IOException {
    try {
      host.running().images.discard(new DiscardRequest(name, /* force= */ true));
    } catch (LibraryException e) {
      System.out.println("discard: " + e.getMessage()); // its node may be doing the same
    }
  }

  private boolean hasDisks(SimulatedNode host) throws IOException {
    return host.liveImagesHere().containsAll(guest.disks);
  }
}
