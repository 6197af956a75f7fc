package io.intarsia.remote.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.transfer.Transfer;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.remote.protocol.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoreProbeTest {
  /** How a released server responds to an operation that it does not know. */
  private static final ResponseHead UNKNOWN =
      new ResponseHead(
          404,
          Map.of(
              Protocol.VERSION_HEADER.toLowerCase(Locale.ROOT),
              Protocol.VERSION,
              "content-type",
              "text/html;charset=utf-8"));

  private static Transfer olderServer(IOException answerToPut) {
    return Operations.proxy(
        Transfer.class,
        (_, method, _) -> {
          if (method.getName().equals("put")) {
            throw answerToPut;
          }
          UNKNOWN.requireIntarsia(ServerAddress.ofSocket(Path.of("unused")));
          return true;
        });
  }

  @Test
  void checksOnlyThePermissionOnAnOlderServerAndSaysSo() throws IOException {
    List<String> warnings = new ArrayList<>();
    StoreProbe.run(olderServer(new NoSuchVersionException("no such base")), false, warnings::add);
    assertThat(warnings).singleElement().asString().contains("may be full");

    IOException readOnly = new IOException("read-only");
    assertThatThrownBy(() -> StoreProbe.run(olderServer(readOnly), false, warnings::add))
        .isSameAs(readOnly);
  }
}
