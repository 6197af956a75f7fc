package io.intarsia.remote.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchQuery;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages as they go over the wire. */
class WireTest {
  private static final int LONGEST = 1 << 16;

  private static @Nullable Object sent(Object value, Type type) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Wire sender = new Wire(InputStream.nullInputStream(), out, LONGEST);
    sender.send("result", value);
    sender.sendData(new byte[] {'\n', '{', 3}, 0, 3);
    sender.send("end", null);
    sender.flush();
    Wire receiver =
        new Wire(
            new ByteArrayInputStream(out.toByteArray()),
            new ByteArrayOutputStream(),
            Long.MAX_VALUE);
    assertThat(receiver.next()).isEqualTo("result");
    Object received = receiver.value(type);
    assertThat(receiver.next()).isEqualTo("data");
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    receiver.copyData(data);
    assertThat(data.toByteArray()).containsExactly('\n', '{', 3);
    assertThat(receiver.next()).isEqualTo("end");
    assertThat(receiver.next()).isNull();
    return received;
  }

  @Test
  void requestsArriveAsTheyWere() throws IOException {
    SearchQuery query = new SearchQuery(new byte[] {'a', (byte) 0xFF, '*'}, null, "web", true);
    assertThat(sent(query, SearchQuery.class)).usingRecursiveComparison().isEqualTo(query);
    PathReference path = PathReference.parse("web@2:p1:/etc");
    assertThat(sent(path, PathReference.class)).usingRecursiveComparison().isEqualTo(path);
    ImageReference latest = ImageReference.parse("web@latest");
    assertThat(sent(latest, ImageReference.class)).isEqualTo(latest);
  }

  /** A record's parts that name files of another machine cannot be sent. */
  @Test
  void pathsStayOnTheirMachine() throws IOException {
    CheckInRequest request = CheckInRequest.of(Path.of("/etc/shadow"), "web");
    assertThatThrownBy(() -> sent(request, CheckInRequest.class))
        .hasMessageContaining("cannot be sent");
    assertThat(sent(request.withoutPaths(), CheckInRequest.class))
        .isEqualTo(request.withoutPaths());
    assertThatThrownBy(() ->
            received("{\"call\":{\"file\":\"/etc/shadow\",\"name\":\"web\"}}\n")
                .value(CheckInRequest.class))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessage("values of type Path cannot be sent");
  }

  private static Wire received(String text) throws IOException {
    Wire wire =
        new Wire(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            new ByteArrayOutputStream(),
            LONGEST);
    wire.next();
    return wire;
  }

  /** Each version is made from the one before it, so a tree is as deep as an image is old. */
  @Test
  void aChainOfManyVersionsArrives() throws IOException {
    ProvenanceNode node = new ProvenanceNode("web", 20_000, "", false, true, List.of());
    for (int version = 19_999; version > 0; version--) {
      ProvenanceNode other = new ProvenanceNode("fork", version, "", true, false, List.of());
      node = new ProvenanceNode("web", version, "", false, false, List.of(node, other));
    }
    ProvenanceNode received = (ProvenanceNode) sent(node, ProvenanceNode.class);
    int length = 1;
    while (received != null && !received.derived().isEmpty()) {
      assertThat(received.derived().get(1).image()).isEqualTo("fork");
      received = received.derived().getFirst();
      length++;
    }
    assertThat(length).isEqualTo(20_000);
    assertThat(received).isNotNull().extracting(ProvenanceNode::asked).isEqualTo(true);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET / HTTP/1.1\n",
        "[1]\n",
        "{\"call\":[\"a\",1]}\n",
        "{\"call\":[1]}\n",
        "{\"call\":[\"a\",\"b\",\"c\"]}\n",
        "{\"call\":\"a\"}\n",
        "{\"call\":[\"a\"",
        "{\"call\":[\"a\",{\"b\":[[[[",
      })
  void whatIsNoCallIsRefused(String text) {
    assertThatThrownBy(() -> received(text).values(String.class, String.class))
        .isInstanceOf(IOException.class);
  }

  @Test
  void longMessagesAreRefusedWhileTheyCome() {
    String text = "{\"call\":[\"" + "a".repeat(LONGEST) + "\"]}\n";
    assertThatThrownBy(() -> received(text).values(String.class))
        .hasMessageContaining("exceeds " + LONGEST + " bytes");
  }
}
