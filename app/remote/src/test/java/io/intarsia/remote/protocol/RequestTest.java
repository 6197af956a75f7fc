package io.intarsia.remote.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.maintenance.VerifyRequest;
import io.intarsia.library.record.TaggedFields;
import io.intarsia.live.LiveService.DiscardRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestTest {
  /** A later {@link VerifyRequest}. */
  record LaterVerifyRequest(boolean quickly) {}

  record WithFields(TaggedFields fields) {}

  private static Operation operation(String name) {
    return Objects.requireNonNull(Operations.named(name));
  }

  private static String send(String operation, Object value) throws IOException {
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    Wire wire = new Wire(InputStream.nullInputStream(), sent, 0);
    Request request = new Request(operation(operation), Arrays.asList(value));
    request.send(wire);
    wire.flush();
    return request.path() + " " + sent.toString(UTF_8).strip().replace('"', '\'');
  }

  private static @Nullable Object[] read(String operation, String line) throws IOException {
    byte[] bytes = (line.replace('\'', '"') + "\n").getBytes(UTF_8);
    Wire wire = new Wire(new ByteArrayInputStream(bytes), OutputStream.nullOutputStream(), 1000);
    return Request.read(wire, operation(operation));
  }

  @Test
  void omitsDefaultsAndKeepsNewOptionsFromServersThatWouldIgnoreThem() throws IOException {
    assertThat(send("live-discard", new DiscardRequest("vm", false)))
        .isEqualTo("/library/v2/live-discard {'call':['vm']}");
    assertThat(send("live-discard", new DiscardRequest("vm", true)))
        .isEqualTo("/library/v3/live-discard {'call':['vm',{'force':true}]}");
    assertThat(send("verify", VerifyRequest.full()))
        .startsWith("/library/v2/verify {'call':[{'percent':100")
        .doesNotContain("resume");
    assertThat(send("verify", new LaterVerifyRequest(false))).startsWith("/library/v2/");
    assertThat(send("verify", new LaterVerifyRequest(true))).startsWith("/library/v3/");
  }

  @Test
  void onlyARequiredFieldNeedsAServerOfVersion3() throws IOException {
    assertThat(send("verify", new WithFields(new TaggedFields("{\"later\":1}"))))
        .startsWith("/library/v2/")
        .contains("later");
    assertThat(send("verify", new WithFields(new TaggedFields("{\"!later\":1}"))))
        .startsWith("/library/v3/");
  }

  @Test
  void readsArgumentsAndOptionsIntoTheRequestRecord() throws IOException {
    assertThat(read("live-discard", "{'call':['vm']}"))
        .containsExactly(new DiscardRequest("vm", false));
    assertThat(read("live-discard", "{'call':['vm',{'force':true}]}"))
        .containsExactly(new DiscardRequest("vm", true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "list; {'call':[{'later':true}]}",
        "list; {'call':[],'later':true}",
        "live-discard; {'call':['vm',{'force':true,'later':false}]}",
        "live-create-empty; {'call':['vm',512,{'durability':'later'}]}",
        "verify; {'call':[{'percent':100,'later':1}]}",
        "access-unknown; {'call':['web',[{'subject':'anna','later':[]}],false]}",
      })
  void refusesAnUnknownOptionByName(String operation, String line) {
    assertThatThrownBy(() -> read(operation, line))
        .hasMessage("the server does not know the option 'later'; upgrade the server");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {"{'call':[]}", "{'call':['vm',true]}", "{'call':['vm',{},1]}", "{'call':['vm',{"})
  void refusesOtherArguments(String line) {
    assertThatThrownBy(() -> read("live-discard", line))
        .isInstanceOf(MalformedMessageException.class);
  }
}
