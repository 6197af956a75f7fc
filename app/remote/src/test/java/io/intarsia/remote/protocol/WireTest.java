package io.intarsia.remote.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.search.SearchQuery;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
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

/** The encoding and decoding of messages. */
class WireTest {
  private static final int MAX_MESSAGE_BYTES = 1 << 16;

  private static @Nullable Object roundTrip(Object value, Type type) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Wire sender = new Wire(InputStream.nullInputStream(), out, MAX_MESSAGE_BYTES);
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
  void messagesAreBufferedUntilTheFlush() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Wire sender = new Wire(InputStream.nullInputStream(), out, MAX_MESSAGE_BYTES);
    sender.send("item", 1);
    sender.send("item", 2);
    assertThat(out.size()).isZero();
    sender.flush();
    assertThat(out).hasToString("{\"item\":1}\n{\"item\":2}\n");
  }

  @Test
  void requestsSurviveARoundTrip() throws IOException {
    SearchQuery query = new SearchQuery(new byte[] {'a', (byte) 0xFF, '*'}, null, "web", true);
    assertThat(roundTrip(query, SearchQuery.class)).usingRecursiveComparison().isEqualTo(query);
    PathReference path = PathReference.parse("web@2:p1:/etc");
    assertThat(roundTrip(path, PathReference.class)).usingRecursiveComparison().isEqualTo(path);
    ImageReference latest = ImageReference.parse("web@latest");
    assertThat(roundTrip(latest, ImageReference.class)).isEqualTo(latest);
  }

  /** A path refers to a file on one machine, so it cannot be sent to another. */
  @Test
  void refusesToSendOrReceivePaths() throws IOException {
    CheckInRequest request = CheckInRequest.of(Path.of("/etc/shadow"), "web");
    assertThatThrownBy(() -> roundTrip(request, CheckInRequest.class))
        .hasMessageContaining("cannot be sent");
    assertThat(roundTrip(request.withoutPaths(), CheckInRequest.class))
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
            MAX_MESSAGE_BYTES);
    wire.next();
    return wire;
  }

  /** The client retries a read only if it sees the original connection failure. */
  @Test
  void aFailedConnectionEndsAReadOfSeveralReplies() throws IOException {
    ByteArrayOutputStream replies = new ByteArrayOutputStream();
    Wire server = new Wire(InputStream.nullInputStream(), replies, MAX_MESSAGE_BYTES);
    server.compressWhen(() -> true);
    server.send(OfferedFiles.FILE, new OfferedFiles.Descriptor(0, 4 * Wire.MAX_DATA, "disk"));
    server.sendData(new byte[4096], 0, 4096);
    server.flush();
    IOException lost = new IOException("the server has abandoned the call");
    InputStream connection =
        new FilterInputStream(new ByteArrayInputStream(replies.toByteArray())) {
          private boolean hasFailed;

          @Override
          public int read(byte[] target, int offset, int length) throws IOException {
            if (in.available() == 0 && !hasFailed) {
              hasFailed = true;
              throw lost;
            }
            return in.read(target, offset, length);
          }
        };
    Wire client = new Wire(connection, new ByteArrayOutputStream(), MAX_MESSAGE_BYTES);
    ByteSource disk = new RemoteFiles(client).disk(() -> {});
    assertThat(disk.read(0, 4096)).containsOnly(0);
    assertThatThrownBy(() -> disk.read(4096, 3 * Wire.MAX_DATA)).isSameAs(lost);
    assertThatThrownBy(() -> disk.read(4096, 4096)).isSameAs(lost);
  }

  /** Each version derives from the previous one, so the tree grows deeper with every version. */
  @Test
  void deepProvenanceTreeSurvivesARoundTrip() throws IOException {
    ProvenanceNode node = new ProvenanceNode("web", 20_000, "", false, true, List.of());
    for (int version = 19_999; version > 0; version--) {
      ProvenanceNode other = new ProvenanceNode("fork", version, "", true, false, List.of());
      node = new ProvenanceNode("web", version, "", false, false, List.of(node, other));
    }
    ProvenanceNode received = (ProvenanceNode) roundTrip(node, ProvenanceNode.class);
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
  void rejectsMalformedCalls(String text) {
    assertThatThrownBy(() -> received(text).values(String.class, String.class))
        .isInstanceOf(IOException.class);
  }

  @Test
  void rejectsOversizedMessagesWhileReading() {
    String text = "{\"call\":[\"" + "a".repeat(MAX_MESSAGE_BYTES) + "\"]}\n";
    assertThatThrownBy(() -> received(text).values(String.class))
        .hasMessageContaining("exceeds " + MAX_MESSAGE_BYTES + " bytes");
  }
}
