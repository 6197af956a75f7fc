package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.work.RateLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses scripts in place of rclone; interop/rclone.sh runs the real one. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RemoteTest {
  @TempDir private Path directory;

  private Remote remote(String path, Duration stall, String script) throws IOException {
    Path program = Files.writeString(directory.resolve("rclone"), "#!/bin/sh\n" + script);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    Rclone rclone = new Rclone(Map.of("PATH", directory + ":/usr/bin:/bin"), stall);
    return new Remote(rclone, path, RateLimit.NONE);
  }

  @Test
  void timesOutWhenStatisticsStopAdvancing() throws Exception {
    String script =
        "while sleep 0.05; do echo '{\"stats\":{\"bytes\":5,\"elapsedTime\":'$(date +%s%N)'}}' >&2; done";
    Remote remote = remote("s3:bucket", Duration.ofSeconds(1), script);

    assertThatThrownBy(() -> remote.list(1))
        .hasMessage("cannot list s3:bucket: rclone made no progress for 1 second");
  }

  @Test
  void raisesTransfersOnlyForBucketsWithoutAUserLimit() throws Exception {
    String bucket = "echo '{\"Features\":{\"BucketBased\":true}}'";
    assertThat(remote("sftp:dir", Rclone.STALL, "echo {}").moreTransfers(16)).isEmpty();
    assertThat(remote("s3:bucket", Rclone.STALL, bucket).moreTransfers(16))
        .containsExactly("--transfers=16");

    Map<String, String> limited = Map.of("PATH", directory.toString(), "RCLONE_TRANSFERS", "1");
    assertThat(
            new Remote(new Rclone(limited, Rclone.STALL), "s3:", RateLimit.NONE).moreTransfers(16))
        .isEmpty();
  }

  @Test
  void onlyAMissingDirectoryCountsAsEmpty() throws Exception {
    assertThat(remote("s3:bucket", Rclone.STALL, "exit 3").list(1)).isEmpty();

    Remote denied =
        remote(
            "s3:bucket",
            Rclone.STALL,
            "echo '{\"level\":\"error\",\"msg\":\"AccessDenied\"}' >&2; exit 1");
    assertThatThrownBy(() -> denied.list(1)).hasMessageContaining("rclone failed: AccessDenied");
  }

  @Test
  void redactsCredentialsInConnectionStrings() throws Exception {
    Remote remote =
        remote(
            ":s3,endpoint='http://host:80',secret_access_key=hunter2:bucket/images",
            Rclone.STALL,
            "echo \"cannot use $*\" >&2; exit 1");

    assertThatThrownBy(() -> remote.list(1))
        .hasMessageStartingWith("cannot list :s3,...:bucket/images: ")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void findsArchivedFilesWhenListingsOmitTheClass() throws Exception {
    String script =
        """
        case "$*" in
          *features*) echo '{"Features":{"BucketBased":true}}' ;;
          *lsf*) echo ';cold'; echo ';warm' ;;
          *"restore-status s3:"*) echo '[{"Remote":"cold","StorageClass":"GLACIER"},
            {"Remote":"warm","StorageClass":"STANDARD"}]' ;;
          *) exit 1 ;;
        esac
        """;
    assertThat(remote("s3:bucket", Rclone.STALL, script).archived(1)).containsExactly("cold");
    assertThat(remote("b2:bucket", Rclone.STALL, script).archived(1)).isEmpty();
  }

  @Test
  void anSmbShareIsNotAnObjectStore() throws Exception {
    String share = "echo '{\"Features\":{\"BucketBased\":true,\"DirMove\":true}}'";
    assertThat(remote("smb:share", Rclone.STALL, share).backend().isBucket()).isFalse();
  }
}
