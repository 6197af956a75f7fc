package io.intarsia.maintain.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class JobsTest {
  private final List<String> finished = new CopyOnWriteArrayList<>();

  @Test
  void aWaitingChildDoesNotOccupyAJob() throws IOException {
    CountDownLatch other = new CountDownLatch(1);
    Map<String, List<String>> ancestors = Map.of("child", List.of("absent", "base"));
    Jobs.run(
        List.of("base", "child", "other"),
        image -> ancestors.getOrDefault(image, List.of()),
        2,
        image -> {
          if (image.equals("base")) {
            Waits.await("the other image", other::await);
          }
          finished.add(image);
          other.countDown();
        });
    assertThat(finished).containsExactly("other", "base", "child");
  }

  @Test
  void aFailureInterruptsTheOthersAndWaitsForThem() {
    CountDownLatch started = new CountDownLatch(1);
    assertThatThrownBy(() ->
            Jobs.run(
                List.of("slow", "failing", "later"),
                _ -> List.of(),
                2,
                image -> {
                  if (image.equals("failing")) {
                    Waits.await("the slow image", started::await);
                    throw new IOException("stop");
                  }
                  started.countDown();
                  Waits.untilInterrupted(new CountDownLatch(1)::await);
                  finished.add(image);
                }))
        .hasMessage("stop");
    assertThat(finished).containsExactly("slow");
  }
}
