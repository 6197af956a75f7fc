package io.intarsia.nightly.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.policy.BackupOutcome;
import io.intarsia.backup.policy.BackupOutcome.Kind;
import io.intarsia.backup.policy.BackupTask;
import io.intarsia.backup.take.BackupRequest.Tracking;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.history.Retention;
import io.intarsia.remote.protocol.JsonText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The worker is a script that logs its PID, and misbehaves as the name of the VM says. */
class SupervisedWorkerTest {
  private static final String SCRIPT =
      """
      while read -r task; do
        echo '{"started":true}'
        echo "{\\"out\\":\\"$$\\"}"
        case $task in
        *hangs*) sleep 600 ;;
        *dies*) kill -9 $$ ;;
        *damaged*) echo 'intarsia: the index is damaged' >&2; exit 3 ;;
        *chatters*) echo 'Full thread dump' ;;
        esac
        printf %s "$OUTCOME"
        case $task in *retires*) exit 0 ;; esac
        echo '{"ready":true}'
      done
      """;

  private static final BackupOutcome SENT = BackupOutcome.gone(new Vm("1", "sent"), "kvm1", "");

  private final List<String> pids = new CopyOnWriteArrayList<>();
  private SupervisedWorker worker = worker(Duration.ofMinutes(5));

  SupervisedWorkerTest() throws IOException {}

  private static SupervisedWorker worker(Duration timeout) throws IOException {
    Map<String, String> environment = Map.of("OUTCOME", JsonText.of(WorkerReplies.OUTCOME, SENT));
    return new SupervisedWorker(List.of("/bin/sh", "-c", SCRIPT), environment, timeout, "kvm1");
  }

  private BackupOutcome backUp(String vm) throws IOException {
    var task =
        new BackupTask(
            new Vm("1", vm),
            null,
            List.of(),
            null,
            Tracking.NONE,
            true,
            1,
            false,
            Retention.NOTHING,
            List.of(),
            false,
            null);
    return worker.backUp(task, pids::add, _ -> {}, _ -> {});
  }

  @AfterEach
  void leavesNoProcess() {
    worker.close();
    assertThat(pids).noneMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent());
  }

  @Test
  void keepsOneProcessUntilItRetires() throws IOException {
    for (String vm : List.of("web", "chatters", "retires", "db")) {
      assertThat(backUp(vm)).isEqualTo(SENT);
    }

    assertThat(pids.subList(0, 3)).containsOnly(pids.getFirst());
    assertThat(pids.get(3)).isNotEqualTo(pids.getFirst());
  }

  @ParameterizedTest
  @CsvSource({
    "hangs, 2, made no progress for 2s, false",
    "dies, 300, was ended by signal 9, false",
    "damaged, 300, the index is damaged, true"
  })
  void workerFailureAffectsOnlyTheCurrentVm(
      String vm, int timeoutSeconds, String error, boolean damage) throws IOException {
    worker = worker(Duration.ofSeconds(timeoutSeconds));
    backUp("web");
    BackupOutcome outcome = backUp(vm);

    assertThat(outcome.kind()).isEqualTo(Kind.FAILED);
    assertThat(outcome.error()).endsWith(error);
    assertThat(outcome.foundDamage()).isEqualTo(damage);
    assertThat(backUp("db")).isEqualTo(SENT);
    assertThat(pids).hasSize(3);
  }

  @Test
  void replacesAWorkerThatDiesWhileIdle() throws Exception {
    backUp("web");
    ProcessHandle idle = ProcessHandle.of(Long.parseLong(pids.getFirst())).orElseThrow();
    idle.destroyForcibly();
    idle.onExit().get(5, TimeUnit.MINUTES);

    assertThat(backUp("db")).isEqualTo(SENT);
  }
}
