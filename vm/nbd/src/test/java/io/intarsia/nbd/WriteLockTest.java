package io.intarsia.nbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.live.client.Peer;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteLockTest {
  private final List<String> refusals = new ArrayList<>();
  private WriteLock lock = new WriteLock(Duration.ofDays(1));

  private WriteLock.Client connect(String host, boolean isReconnecting) {
    return lock.join(new Peer("server", host, ""), isReconnecting, refusals::add);
  }

  /** False if the write would have to wait. */
  private static boolean writes(WriteLock.Client client) throws IOException, RequestException {
    try {
      client.beforeWrite(() -> true);
      return true;
    } catch (EOFException e) {
      return false;
    }
  }

  @Test
  void aProcessHoldsTheLockUntilItsLastConnectionEnds() throws Exception {
    WriteLock.Client source = connect("source", false);
    WriteLock.Client destination = connect("destination", false);
    destination.beforeRead(512);
    assertThat(writes(source)).isTrue();
    assertThat(writes(connect("source", true))).isTrue();

    source.leave();
    assertThat(writes(destination)).isFalse();
    source.leave();
    assertThat(writes(destination)).isTrue();
  }

  @Test
  void aClientWithAnOutdatedViewNeverWrites() throws Exception {
    WriteLock.Client first = connect("first", false);
    WriteLock.Client reader = connect("reader", false);
    WriteLock.Client waiting = connect("waiting", false);
    reader.beforeRead(513);
    assertThat(writes(waiting)).isFalse();
    assertThat(writes(first)).isTrue();
    first.leave();

    for (WriteLock.Client refused : List.of(reader, waiting, waiting)) {
      assertThatThrownBy(() -> writes(refused)).isInstanceOf(RequestException.class);
    }
    assertThat(refusals).hasSize(2).allMatch(reason -> reason.contains("at first has"));
    assertThat(writes(connect("next", false))).isTrue();
  }

  @Test
  void aWriteWaitsOnlyForALimitedTime() throws Exception {
    lock = new WriteLock(Duration.ZERO);
    WriteLock.Client first = connect("first", false);
    assertThatThrownBy(() -> connect("second", false).beforeWrite(() -> false))
        .isInstanceOf(RequestException.class);
    assertThat(writes(first)).isTrue();
  }

  @Test
  void aWriterThatReconnectsComesBeforeNewClientsAndReaders() throws Exception {
    WriteLock.Client added = connect("new", false);
    WriteLock.Client _ = connect("reader", true);
    WriteLock.Client writer = connect("writer", true);
    assertThat(writes(added)).isFalse();
    assertThat(writes(writer)).isTrue();
  }
}
