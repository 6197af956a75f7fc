package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.cli.Polling;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;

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

  Incidents(TwoNodes nodes, List<SimulatedNode> hosts, Random random) throws IOException {
    this.nodes = nodes;
    this.hosts = hosts;
    this.random = random;
    this.guest = new SimulatedGuest(nodes, random.nextLong());
  }

  /** Returns the host to which the VM is to migrate next. */
  SimulatedNode run(Incident incident) throws Exception {
    System.out.println(incident);
    String disk = TwoNodes.DISKS.get(random.nextInt(2));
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
        return started.add(new SimulatedVm(host, TwoNodes.DISKS));
      } catch (LibraryException e) {
        System.out.println("a VM did not start: " + e.getMessage());
        return false;
      }
    });
    return started.getFirst();
  }

  /** Like libvirt, resumes the destination before it ends the source. */
  void switchTo(SimulatedVm next, boolean resumes) throws IOException {
    SimulatedVm previous = guest.vm();
    guest.moveTo(next);
    if (resumes) {
      guest.resume();
    }
    previous.close();
    migrations++;
  }

  /** Until the former hosts know of the move, a slow database makes them refuse a migration. */
  void awaitDisks() throws IOException {
    SimulatedNode home = guest.vm().host;
    Polling.eventually(() -> guest.hasFailed() || home.hasDisks());
    for (SimulatedNode host : hosts) {
      Polling.eventually(() ->
          guest.hasFailed()
              || host.equals(home)
              || host.running().isDead
              || Collections.disjoint(host.liveImagesHere(), TwoNodes.DISKS));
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
      for (String disk : TwoNodes.DISKS) {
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
      assertThatThrownBy(() -> new SimulatedVm(otherHost(), TwoNodes.DISKS))
          .hasMessageContaining("already waiting");
      guest.work();
    }
  }

  private void migrateTwice(SimulatedNode first) throws Exception {
    switchTo(start(first), false);
    SimulatedVm last = start(otherHost());
    if (random.nextBoolean()) {
      guest.work();
    }
    switchTo(last, false);
    guest.work();
    awaitDisks();
  }

  private void changeIdleDisk(String disk) throws IOException {
    guest.vm().host.restart();
    assertThatThrownBy(() -> images().discard(disk)).hasMessageContaining("may reconnect");
    assertThatThrownBy(() -> images().resize(disk, 1 << 30)).hasMessageContaining("may reconnect");
  }

  private void shutDown() throws IOException {
    guest.vm().close();
    for (String disk : TwoNodes.DISKS) {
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
    int shutDown = guest.completed();
    guest.moveTo(start(host));
    guest.work();
    awaitDisks();
    Polling.eventually(
        () -> !LibraryServices.of(host.running().library).liveRecords().groups().isEmpty());
    guest.setCommitted(shutDown);
  }

  private void killHost(String disk, SimulatedNode next) throws Exception {
    guest.work();
    images().commitPrivately(TwoNodes.DISKS); // as an automatic commit does
    guest.setCommitted(guest.completed());
    guest.work();
    images().commit(disk, "saved", null, Progress.none());
    guest.work();
    guest.vm().host.kill();
    guest.vm().kill();
    recover(guest.vm().host, next);
  }

  /** Resumes the VM on another host. The dead one then returns, and discards its writes. */
  void recover(SimulatedNode dead, SimulatedNode next) throws Exception {
    nodes.declareDead(dead);
    Polling.eventually(() -> {
      for (String disk : TwoNodes.DISKS) {
        try {
          next.running().images.takeOver(disk);
        } catch (IOException e) {
          System.out.println("takeover: " + e.getMessage());
        }
      }
      return next.hasDisks();
    });
    guest.recoverOn(start(next));
    dead.restart();
    awaitDisks();
    for (String name : dead.liveImagesHere()) {
      try {
        dead.running().images.forceDiscard(name);
      } catch (LibraryException e) {
        System.out.println("discard: " + e.getMessage()); // its node may be doing the same
      }
    }
    assertThat(next.hasDisks()).isTrue();
  }
}
