package io.intarsia.interop.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Sample;
import io.intarsia.interop.Tool;
import io.intarsia.packages.VersionOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The package managers check adjacent versions of a sorted list, and every pair must compare
 * consistently with its positions. Together, this verifies all pairs.
 */
class VersionOrderTest {
  private static final int VERSIONS = Sample.count(301, 1001);
  private static final String[] DEBIAN = {
    "0", "1", "2", "10", "07", ".", ".", "-", "~", "+", "a", "b", "rc", "Z", "+deb12u", "+dfsg"
  };
  private static final String[] RPM = {
    "0", "1", "2", "10", "07", ".", ".", "_", "~", "^", "+", "a", "b", "rc", "Z", ".el9"
  };

  @TempDir Path tmp;

  @Test
  void ordersVersionsLikeDpkg() throws IOException {
    List<String> sorted = sorted(VersionOrder.DPKG, DEBIAN);
    Tool.script(
        tmp,
        """
        while read -r a relation b; do
          dpkg --compare-versions "$a" "$relation" "$b" || echo "$a $relation $b"
        done < neighbours > wrong
        """);
    assertThat(tmp.resolve("wrong")).hasContent("");
    assertAllPairsConsistent(VersionOrder.DPKG, sorted);
  }

  @Test
  void ordersVersionsLikeRpm() throws IOException {
    List<String> sorted = sorted(VersionOrder.RPM, RPM);
    Files.writeString(
        tmp.resolve("compare.lua"),
        """
        for line in io.lines("neighbours") do
          local a, relation, b = line:match("(%S+) (%S+) (%S+)")
          if rpm.vercmp(a, b) ~= (relation == "lt" and -1 or 0) then print(line) end
        end
        """);
    Tool.script(tmp, "rpmlua compare.lua > wrong");
    assertThat(tmp.resolve("wrong")).hasContent("");
    assertAllPairsConsistent(VersionOrder.RPM, sorted);
  }

  /** Sorts versions, and writes the relation of each adjacent pair to a file. */
  private List<String> sorted(VersionOrder order, String[] parts) throws IOException {
    List<String> versions = versions(parts);
    versions.sort(order);
    List<String> lines = new ArrayList<>();
    for (int i = 1; i < versions.size(); i++) {
      String a = versions.get(i - 1);
      String b = versions.get(i);
      lines.add(a + (order.compare(a, b) == 0 ? " eq " : " lt ") + b);
    }
    Files.write(tmp.resolve("neighbours"), lines);
    return versions;
  }

  private static void assertAllPairsConsistent(VersionOrder order, List<String> sorted) {
    for (int i = 0; i < sorted.size(); i++) {
      boolean isSame = true;
      for (int j = i + 1; j < sorted.size(); j++) {
        isSame &= order.compare(sorted.get(j - 1), sorted.get(j)) == 0;
        int expected = isSame ? 0 : -1;
        String a = sorted.get(i);
        String b = sorted.get(j);
        if (Integer.signum(order.compare(a, b)) != expected
            || Integer.signum(order.compare(b, a)) != -expected) {
          throw new AssertionError(a + " and " + b + " are not in the order of those between them");
        }
      }
    }
  }

  /** Generates versions that differ only slightly, so that every rule decides some comparisons. */
  private static List<String> versions(String[] parts) {
    Random random = Sample.random(parts[parts.length - 1].length());
    List<String> versions = new ArrayList<>();
    List<String> version = List.of();
    while (versions.size() < VERSIONS) {
      version = random.nextInt(9) == 0 ? List.of() : changed(version, parts, random);
      String text = (random.nextInt(9) == 0 ? "1:" : "") + "1" + String.join("", version);
      versions.add(text + (text.endsWith("-") || random.nextInt(3) == 0 ? "-0" : ""));
    }
    return versions;
  }

  private static List<String> changed(List<String> version, String[] parts, Random random) {
    List<String> changed = new ArrayList<>(version);
    changed.add(random.nextInt(changed.size() + 1), parts[random.nextInt(parts.length)]);
    if (changed.size() > 2 && random.nextBoolean()) {
      changed.remove(random.nextInt(changed.size()));
    }
    return changed;
  }
}
