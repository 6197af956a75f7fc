package io.intarsia.interop.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heap decides whether a file system is listed, but never whether it can be restored. */
@Tag("slow")
class SmallHeapTest {
  @TempDir Path work;

  @Test
  void onlyTheFileSystemThatDoesNotFitLosesItsListing() throws IOException {
    List<String> words = new ArrayList<>(Cli.jvm("io.intarsia.cli.Main"));
    words.add(words.indexOf("-cp"), "-Xmx$heap");
    Tool.script(
        work,
        "intarsia() { \""
            + String.join("\" \"", words)
            + "\" --store store \"$@\"; }\n"
            + """
            mkdir tree
            echo hello >tree/greeting
            for d in $(seq 400); do
              echo "$d d 755 0 0"
              seq -f "$d/%g s 777 0 0 ../greeting" 200
            done >links
            mksquashfs tree large -pf links -quiet
            mksquashfs tree small -quiet
            truncate -s 8M disk.raw
            printf '1MiB,4MiB\\n5MiB,1MiB\\n' | sfdisk -q disk.raw
            dd if=large of=disk.raw bs=1M seek=1 conv=notrunc
            dd if=small of=disk.raw bs=1M seek=5 conv=notrunc
            heap=100m
            intarsia init
            intarsia checkin disk.raw a >checkin.out 2>&1
            intarsia cat a:p2:/greeting >small.out
            intarsia checkout a - | cmp - disk.raw
            intarsia ls a:p1:/ >ls.out 2>&1 || true
            intarsia reindex a >failed.out 2>&1 || echo "status $?" >>failed.out
            heap=128m
            intarsia reindex a
            heap=100m
            intarsia reindex a >reindex.out 2>&1
            intarsia cat a:p1:/400/200 >large.out
            """);
    assertThat(work.resolve("checkin.out")).content().contains("too many files");
    assertThat(work.resolve("ls.out")).content().contains("intarsia reindex a@1");
    assertThat(work.resolve("failed.out"))
        .content()
        .contains("still has no file listing for p1", "status 1");
    assertThat(work.resolve("reindex.out")).content().contains("would lose its file listing");
    assertThat(work.resolve("small.out")).hasContent("hello");
    assertThat(work.resolve("large.out")).hasContent("hello");
  }
}
