package io.intarsia.library.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.fixture.Shell;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.search.SearchHit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scanner sees each content once, however many versions contain it. */
class ScanContentsTest {
  @TempDir private Path temporary;

  /** The contents passed to the scanner, in order. */
  private final List<String> seen = new ArrayList<>();

  /** Flags files that contain "evil", including the content that is longer than a chunk. */
  private class FakeScanner implements ContentScanner {
    private final String rules;

    FakeScanner(String rules) {
      this.rules = rules;
    }

    @Override
    public String name() {
      return "finder";
    }

    @Override
    public String rules() {
      return rules;
    }

    @Override
    public Map<Path, String> scan(List<Path> files) throws IOException {
      Map<Path, String> found = new HashMap<>();
      for (Path file : files) {
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        seen.add(text.strip());
        if (text.contains("evil")) {
          found.put(file, text.length() + " evil");
        }
      }
      return found;
    }
  }

  private List<String> scan(Library library, String rules, String... versions) throws IOException {
    seen.clear();
    List<ImageReference> images = new ArrayList<>();
    for (String version : versions) {
      images.add(ImageReference.parse(version));
    }
    Path work = Files.createDirectories(temporary.resolve("work"));
    List<String> found = new ArrayList<>();
    ScanResult result =
        library.scan(
            images,
            new FakeScanner(rules),
            work,
            (file, finding) ->
                found.add(
                    file.image()
                        + "@"
                        + file.version()
                        + new String(file.file().path(), StandardCharsets.UTF_8)
                        + " "
                        + finding),
            Progress.none());
    assertThat(work).isEmptyDirectory();
    assertThat(result.scanned()).isEqualTo(seen.size());
    assertThat(result.notes()).isEmpty();
    return found;
  }

  @Test
  void eachContentIsScannedOnce() throws IOException {
    try (Library library = Libraries.create(temporary.resolve("store"), 4096)) {
      checkIn(library, "echo good > a; cp a b; (head -c 20000 /dev/zero; echo evil) > c");
      checkIn(library, "echo other > a; echo evil > d");

      assertThat(scan(library, "1", "disk@1")).containsExactly("disk@1/c 20005 evil");
      assertThat(seen).hasSize(2).contains("good");

      assertThat(scan(library, "1", "disk@1", "disk@2"))
          .containsExactly("disk@1/c 20005 evil", "disk@2/c 20005 evil", "disk@2/d 5 evil");
      assertThat(seen).containsExactlyInAnyOrder("other", "evil");

      assertThat(scan(library, "1", "disk@2")).hasSize(2);
      assertThat(seen).isEmpty();

      assertThat(scan(library, "2", "disk@2")).hasSize(2);
      assertThat(seen).hasSize(4);

      for (int i = 0; i < 2; i++) {
        assertThat(scan(library, "", "disk@2")).hasSize(2);
        assertThat(seen).as("with unknown rules").hasSize(4);
      }
    }
  }

  /** Files that could not be scanned are reported, and retried by the next scan. */
  @Test
  void doesNotCacheFailures() throws IOException {
    try (Library library = Libraries.create(temporary.resolve("store"), 4096)) {
      checkIn(library, "echo evil > a");
      Files.write(temporary.resolve("blocks"), new byte[] {1});
      library.checkIn(CheckInRequest.of(temporary.resolve("blocks"), "blocks"), Progress.none());
      ContentScanner broken =
          new FakeScanner("1") {
            @Override
            public boolean isFailure(String finding) {
              return true;
            }
          };
      List<String> failed = new ArrayList<>();
      ScanVisitor visitor =
          new ScanVisitor() {
            @Override
            public void found(SearchHit file, String finding) {
              throw new AssertionError(finding);
            }

            @Override
            public void failed(SearchHit file, String reason) {
              failed.add(reason);
            }
          };
      List<ImageReference> versions =
          List.of(ImageReference.parse("disk@1"), ImageReference.parse("blocks@1"));
      ScanResult result = library.scan(versions, broken, temporary, visitor, Progress.none());
      assertThat(failed).containsExactly("5 evil");
      assertThat(result.notes())
          .containsExactly("blocks@1: no supported file system was found", "disk@1: p0:/a: 5 evil");
      assertThat(scan(library, "1", "disk@1")).hasSize(1);
    }
  }

  /** Runs a script on the previous version's tree, and checks in the result. */
  private void checkIn(Library library, String script) throws IOException {
    Shell.run(
        temporary,
        "mkdir -p tree; cd tree; "
            + script
            + "; cd ..; rm -f disk; mke2fs -q -t ext4 -d tree disk 8M 2>&1");
    library.checkIn(CheckInRequest.of(temporary.resolve("disk"), "disk"), Progress.none());
  }
}
