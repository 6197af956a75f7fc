package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.OwnScope;
import io.intarsia.backup.libvirt.Uninterrupted;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Freezes a VM's file systems through its guest agent. A separate process, {@code freeze.sh}, both
 * freezes and thaws, so the guest is thawed even if the guest agent replies after the backup has
 * ended.
 */
final class Freeze implements AutoCloseable {
  /** The limit for each of three steps: freezing, beginning the job, and thawing. */
  private static final int TIMEOUT_SECONDS = 60;

  private static final String TIMED_OUT = "timeout";
  private static final String EXITED = "failed the freeze process exited";

  /** How a freeze went. The names are stored with the backup. */
  enum Outcome {
    NONE,
    /** The file systems were frozen until the job had begun. */
    HELD,
    /** They were frozen, but perhaps thawed before the job began. */
    LAPSED,
    /** The guest agent refused or timed out. */
    FAILED
  }

  private final Process process;
  private final Consumer<String> warnings;
  private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();
  private Outcome outcome = Outcome.FAILED;
  private boolean agentIsBusy;

  private Freeze(Process process, Consumer<String> warnings) {
    this.process = process;
    this.warnings = warnings;
    BufferedReader lines = ProgramOutput.lines(process);
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          lines.lines().forEach(line -> replies.add(line.strip()));
          replies.addAll(List.of(EXITED, EXITED));
        });
  }

  /** Whether a VM is running and has a connected guest agent. */
  static boolean isPossible(LockedVm vm) throws IOException {
    for (Xml target : vm.state().all("devices/channel/target")) {
      if (target.get("name").equals("org.qemu.guest_agent.0")
          && target.get("state").equals("connected")) {
        return !vm.virsh().lists(vm.uuid(), "--state-paused");
      }
    }
    return false;
  }

  /** Returns when the guest is frozen, the guest agent has refused, or the time is up. */
  static Freeze begin(LockedVm vm, Consumer<String> warnings) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("setsid", "sh", "-c", "eval \"$SCRIPT\"", "intarsia-freeze"));
    command.addAll(List.of(vm.virsh().uri(), vm.uuid(), vm.directory().toString()));
    command.add(Integer.toString(TIMEOUT_SECONDS));
    ProcessBuilder builder = OwnScope.of(command);
    builder.environment().put("SCRIPT", Scripts.text("freeze.sh"));

    Freeze freeze =
        new Freeze(
            Programs.start(builder.redirectError(ProcessBuilder.Redirect.DISCARD)), warnings);
    Uninterrupted.run(freeze::awaitFreeze);
    DebugLog.event("freezing the guest: {}", freeze.outcome);
    return freeze;
  }

  private void awaitFreeze() throws IOException {
    String reply = nextReply();
    if (reply.equals("frozen")) {
      outcome = Outcome.HELD;
    } else if (reply.equals(TIMED_OUT)) {
      agentIsBusy = true;
      process.getOutputStream().close();
      warnings.accept(
          "the guest agent did not freeze the file systems within "
              + TIMEOUT_SECONDS
              + " seconds; a background process will thaw the VM as soon as its guest agent"
              + " replies");
    } else {
      warnings.accept("the file systems were not frozen: " + reason(reply));
    }
  }

  private String nextReply() throws IOException {
    try {
      String reply = replies.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return reply == null ? TIMED_OUT : reply;
    } catch (InterruptedException e) {
      process.getOutputStream().close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private static String reason(String reply) {
    String text = reply.substring(reply.indexOf(' ') + 1);
    return text.startsWith("error: ")
        ? String.valueOf(new LibvirtException(text.replace("  error: ", "\n")).getMessage())
        : text;
  }

  /** Valid after {@link #close}. */
  Outcome outcome() {
    return outcome;
  }

  /** Thaws the guest, and waits for that even after an interrupt. */
  @Override
  public void close() throws IOException {
    Uninterrupted.run(this::thaw);
  }

  private void thaw() throws IOException {
    process.getOutputStream().close();
    String reply = agentIsBusy ? "thawed" : nextReply();
    if (reply.equals("thawed")) {
      return;
    }
    if (reply.equals(EXITED)) {
      warnings.accept("the guest may still be frozen; thaw it with 'virsh domfsthaw'");
    } else if (!reply.startsWith("lapsed")) {
      warnings.accept(
          "the guest may still be frozen (%s); a background process keeps trying to thaw it"
              .formatted(reason(reply)));
    } else if (outcome == Outcome.HELD) {
      warnings.accept("the file systems were thawed too early: " + reason(reply));
    }
    outcome = outcome == Outcome.HELD ? Outcome.LAPSED : outcome;
  }
}
