package io.intarsia.bytes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
  private final List<Integer> steps = new ArrayList<>();
  private final RetryPolicy policy =
      RetryPolicy.upTo(3, e -> e instanceof EOFException).then((_, earlier) -> steps.add(earlier));

  private static RetryPolicy.Attempt<String> failing(int times) {
    return failures -> {
      if (failures < times) {
        throw new EOFException("attempt " + (failures + 1));
      }
      return "done";
    };
  }

  @Test
  void theLastAttemptMaySucceed() throws IOException {
    assertThat(policy.run(failing(2))).isEqualTo("done");
  }

  @Test
  void givesUpWithTheLastFailureAndNoFurtherStep() {
    assertThatThrownBy(() -> policy.run(failing(3))).hasMessage("attempt 3");
    assertThat(steps).containsExactly(0, 1);
  }

  @Test
  void aPermanentFailureIsNotRetried() {
    assertThatThrownBy(() -> RetryPolicy.upTo(3, _ -> false).run(failing(1)))
        .hasMessage("attempt 1");
  }

  @Test
  void anInterruptedPauseEndsTheRetriesAndKeepsTheInterrupt() {
    RetryPolicy pausing = policy.then((_, _) -> Waits.await("a retry", () -> Thread.sleep(1000)));
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> pausing.run(failing(1))).isInstanceOf(InterruptedIOException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
