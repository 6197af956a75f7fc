package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Entry;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives of stored files, unpacked by GNU tar. */
class ExtractTarTest {
  @TempDir Path directory = Path.of("");

  /** Needs root, to mount the image that the kernel fills and reads. */
  @Test
  @Tag("root")
  void tarArchivePreservesContentAndMetadata() throws IOException {
    Kernel.required();
    Path tree = Images.tree(directory.resolve("tree"), 8);
    Tool.script(
        tree,
        """
        ln usr/share/random-1 etc/same
        ln -s "$(printf 'l%.0s' $(seq 150))" long-link
        long=$(printf 'n%.0s' $(seq 200)); mkdir -p $long/$long; echo deep > $long/$long/file
        printf x > "$(printf 'caf\\351')"
        truncate -s 9M usr/sparse; printf end >> usr/sparse
        mkfifo fifo; mkdir empty; chmod 4711 etc/os-release
        setfattr -n user.a=b%25 -v "$(printf 'a=b\\nc')" etc/os-release
        touch -d '1969-12-31 23:59:58.75 UTC' usr/share/text-3
        touch -d '2345-06-07 08:09:10.5 UTC' usr/share/text-4
        touch -d '2020-01-02 03:04:05.123456789 UTC' usr/share/text-5
        """);
    Tool.script(
        directory,
        "truncate -s 32M image; mke2fs -q -t ext4 -I 256 image; cd tree; mknod tty c 5 1");
    Path image = directory.resolve("image");
    Kernel.mounted(
        image,
        "loop",
        point -> {
          Tool.run("cp", "-a", tree + "/.", point);
          Tool.run("chown", "3000000:7", point.resolve("usr/share/text-7"));
        });
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", image, "image");
    Files.write(directory.resolve("tar"), cli.good("extract", "image:/", "-"));
    Tool.script(directory, "mkdir out; tar -xpf tar -C out --xattrs --xattrs-include='*'");
    assertThat(
            Entry.differences(Kernel.list(directory.resolve("out")), Kernel.list(image, "ro,loop")))
        .isEmpty();
    Tool.script(
        directory,
        """
        test "$(stat -c %i out/etc/same)" = "$(stat -c %i out/usr/share/random-1)"
        test "$(getfattr -n user.a=b%25 --only-values out/etc/os-release)" = "$(printf 'a=b\\nc')"
        """);
  }

  @Test
  void extractsMultiplePathsAndWildcards() throws IOException {
    Path tree = Images.tree(directory.resolve("tree"), 9);
    Files.writeString(tree.resolve("etc/[x]"), "its very name");
    Path image = Images.ext(directory.resolve("image"), "-t ext4", tree, "16M");
    Cli cli = Cli.create(directory.resolve("store"));
    cli.good("checkin", image, "image");
    String logs = "image:/usr/*/text-1?";
    cli.good("extract", logs, "image:/etc/[x]", "image@latest:/etc/os-*", directory + "/out");
    Files.write(directory.resolve("tar"), cli.good("extract", logs, "image:/etc/os-release", "-"));
    Tool.script(
        directory,
        """
        test "$(ls out | wc -l)" = 12
        for i in 0 1 2 3 4 5 6 7 8 9; do cmp tree/usr/share/text-1$i out/text-1$i; done
        cmp tree/etc/os-release out/os-release; cmp 'tree/etc/[x]' 'out/[x]'
        test "$(tar -tf tar | wc -l)" = 11
        """);
    cli.refused("no file matches '/etc/*.conf'", "extract", "image:/etc/*.conf", directory);
    cli.misused("must be the destination directory", "extract", "image:/etc", "image:/usr");
  }
}
