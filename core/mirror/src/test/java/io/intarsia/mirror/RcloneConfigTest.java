package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.host.Json;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RcloneConfigTest {
  private static final String DUMP =
      """
      {"disk": {"type": "local"},
       "my usb": {"type": "alias", "remote": "disk:/mnt/usb"},
       "parts": {"type": "chunker", "remote": "my usb:parts"},
       "secret": {"type": "crypt", "remote": "parts:"},
       "far": {"type": "sftp", "host": "example.org"},
       "hidden": {"type": "crypt", "remote": "far:/srv"},
       "both": {"type": "union", "upstreams": "/a:nc \\"/b c\\" /d:ro far:"},
       "loop": {"type": "alias", "remote": "loop:"}}
      """;
  private static final Map<String, String> ENVIRONMENT =
      Map.of("RCLONE_CONFIG_ENV_TYPE", "crypt", "RCLONE_CONFIG_ENV_REMOTE", "/mnt/env");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "far:m | true",
        "both:m | true",
        ":s3:bucket | true",
        "hidden,no_data_encryption=true:m | true",
        "hidden:m | false",
        "parts:m | false",
        "far,host=127.0.0.1:m | false",
        "far,host=127.0.0.1.example.org:m | true"
      })
  void knowsWhetherAnotherHostGetsPlainFiles(String remote, boolean isExposed) throws Exception {
    assertThat(new RcloneConfig(Json.parse(DUMP), ENVIRONMENT).exposes(remote))
        .isEqualTo(isExposed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ./a:b                                   | ./a:b
          :local:/mnt/x                           | /mnt/x
          disk,links:/mnt/x                       | /mnt/x
          secret:m                                | /mnt/usb/parts/m
          secret,remote=/other:m                  | /other/m
          :crypt,password=x,remote='my usb:it''s':m | /mnt/usb/it's/m
          env:m                                   | /mnt/env/m
          both:m                                  | /a/m,/b c/m
          hidden:m                                | ``
          unknown:m                               | ``
          loop:m                                  | ``
          """)
  void resolvesARemoteToItsLocalDirectories(String remote, String expected) throws Exception {
    RcloneConfig config = new RcloneConfig(Json.parse(DUMP), ENVIRONMENT);

    assertThat(
            config.directories(remote).stream()
                .map(Path::toString)
                .collect(Collectors.joining(",")))
        .isEqualTo(expected);
  }
}
