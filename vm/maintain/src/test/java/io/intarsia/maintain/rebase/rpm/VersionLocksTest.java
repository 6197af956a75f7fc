package io.intarsia.maintain.rebase.rpm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionLocksTest {
  @Test
  void readsTheLockFilesOfYumDnf4AndDnf5() {
    VersionLocks locks =
        VersionLocks.parse(
            """
            # comment-1-1.*
            java-17-openjdk-1:17.0.9-2.el9.*\r
            2:vim-common-7.4-8.el7.*
            php*-8.1.*
            !excluded-0:2-1.*
            """,
            """
            version = "1.0"
            [[packages]]
            name = "kernel-core"
            # name = "comment"
            """);
    String names =
        "comment excluded java java-17-openjdk kernel kernel-core php-fpm vim vim-common";
    assertThat(Stream.of(names.split(" ", -1)).filter(locks::contains))
        .containsExactly("java-17-openjdk", "kernel-core", "php-fpm", "vim-common");
  }
}
