package io.intarsia.maintain.bind;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.maintain.agent.CapturedStreams;
import io.intarsia.maintain.agent.Confinement.BoundFile;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
  private static final String SECRET = "Zq8-not_for/you+0123456789abcdefghij";

  private static Secrets of(String content) {
    return Secrets.of(
        List.of(new Bind("/x", List.of(new BoundFile("", FileStatus.FILE, content)))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s\n",
        "machine example.org login ci password %s\n",
        "machine example.org\n  login ci\n  password %s\n",
        "[vendor]\nusername=ci\npassword = %s\n",
        "{\"api_token\": \"%s\"}",
        "-----BEGIN EC PRIVATE KEY-----\n%s\n-----END EC PRIVATE KEY-----\n"
      })
  void credentialsAreKeptFromOutputAndDisks(String form) {
    Secrets secrets = of(form.replace("%s", SECRET));
    for (Mask mask : List.of(secrets.inOutput(), secrets.onDisk())) {
      assertThat(mask.apply("<" + SECRET + ">")).isEqualTo("<" + "*".repeat(SECRET.length()) + ">");
    }
  }

  @Test
  void partsOfUrlsAreMaskedAsAptPrintsThem() {
    Secrets secrets = of("deb https://ci:pw-12345@example.org/T0ken5678abcd/debian stable main\n");
    assertThat(secrets.inOutput().apply("ci:pw-12345@example.org_T0ken5678abcd_debian"))
        .isEqualTo("ci:********@example.org_*************_debian");
  }

  @Test
  void whatPackagesMayContainCanBeWritten() {
    String text =
        """
        Components: main
        # password=example-123
        password=$FROM_THE_ENVIRONMENT
        password = changeme
        sslclientkey=/etc/pki/client.key
        -----BEGIN CERTIFICATE-----
        MIIBszCCAVmgAwIBAgIUV0123456789abcdefghijklmnop
        -----END CERTIFICATE-----
        """;
    assertThat(of(text).onDisk().isEmpty()).isTrue();
  }

  @Test
  void outputIsMaskedHoweverItIsSplit() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 200; i++) {
      text.append(".".repeat(random.nextInt(1500)))
          .append(random.nextBoolean() ? "\n" : "")
          .append(SECRET);
    }
    Mask mask = of(SECRET).inOutput();
    CapturedStreams captured = CapturedStreams.silent();
    try (MaskedStreams streams = new MaskedStreams(captured, mask, mask)) {
      for (int at = 0; at < text.length(); ) {
        int end = Math.min(text.length(), at + 1 + random.nextInt(100));
        streams.output(RawText.bytes(text.substring(at, end)));
        at = end;
      }
    }
    assertThat(captured.outputText())
        .isEqualTo(text.toString().replace(SECRET, "*".repeat(SECRET.length())));
  }
}
