package io.intarsia.fuse.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KnownDirectoriesTest {
  private static final int STEPS = 20_000;

  private record Expected(int number, int lookups) {}

  @Test
  void keepsNumbersStableUntilTheKernelForgetsThem() {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("-Dintarsia.seed=" + seed);
    Random random = new Random(seed);
    KnownDirectories known = new KnownDirectories();
    Map<Long, Expected> model = new HashMap<>();
    List<Long> nodes = new ArrayList<>(List.of(KnownDirectories.TOP));
    for (int step = 0; step < STEPS; step++) {
      long node = nodes.get(random.nextInt(nodes.size()));
      Expected expected = model.get(node);
      if (node == KnownDirectories.TOP || random.nextInt(5) < 2) {
        long child = KnownDirectories.node(known.number(node), random.nextInt(50));
        assertThat(KnownDirectories.directory(child)).isEqualTo(known.number(node));
        Expected before = model.get(child);
        known.register(child);
        if (before == null) {
          nodes.add(child);
        } else {
          assertThat(known.number(child)).isEqualTo(before.number);
        }
        model.put(
            child, new Expected(known.number(child), before == null ? 1 : before.lookups + 1));
      } else if (expected != null) {
        int count = 1 + random.nextInt(expected.lookups);
        List<Integer> forgotten = new ArrayList<>();
        known.forget(node, count, forgotten::add);
        if (count < expected.lookups) {
          assertThat(forgotten).isEmpty();
          model.put(node, new Expected(expected.number, expected.lookups - count));
        } else {
          assertThat(forgotten).containsExactly(expected.number);
          model.remove(node);
          nodes.remove(node);
        }
      }
    }
    model.forEach((node, expected) -> {
      assertThat(known.number(node)).isEqualTo(expected.number);
      assertThat(known.node(expected.number)).isEqualTo(node);
    });
    assertThat(known.number(KnownDirectories.TOP)).isEqualTo(1);
  }
}
