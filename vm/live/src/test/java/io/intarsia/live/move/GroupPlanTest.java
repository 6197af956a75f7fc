package io.intarsia.live.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupPlanTest {
  private static final List<Set<Long>> RECORDED = List.of(Set.of(1L, 2L));

  @Test
  void joinsWhatClientsHaveOpenTogether() {
    GroupPlan plan =
        new GroupPlan(RECORDED, List.of(Set.of(2L, 3L), Set.of(4L, 5L), Set.of(6L)), List.of());
    assertThat(plan.joins()).containsExactlyInAnyOrder(Set.of(1L, 2L, 3L), Set.of(4L, 5L));
  }

  @Test
  void neverJoinsTheVmsOfAnotherHost() {
    GroupPlan plan = new GroupPlan(RECORDED, List.of(), List.of(Set.of(1L, 2L, 3L)));
    assertThat(plan.joins()).isEmpty();
    assertThat(plan.splits(Set.of())).isEmpty();
  }

  @Test
  void aReaderOfOneDiskChangesNothing() {
    GroupPlan plan = new GroupPlan(RECORDED, List.of(Set.of(1L), Set.of(1L, 2L)), List.of());
    assertThat(plan.joins()).isEmpty();
    assertThat(plan.splits(Set.of())).isEmpty();
  }

  @Test
  void aVmThatIsOffKeepsItsGroup() {
    GroupPlan plan = new GroupPlan(RECORDED, List.of(Set.of(3L)), List.of());
    assertThat(plan.unused()).isEmpty();
    assertThat(plan.splits(Set.of())).isEmpty();
  }

  @Test
  void splitsOffADetachedDiskUnlessItIsKept() {
    GroupPlan plan = new GroupPlan(RECORDED, List.of(), List.of(Set.of(1L)));
    assertThat(plan.unused()).containsExactly(2L);
    assertThat(plan.splits(Set.of())).containsExactly(Set.of(1L));
    assertThat(plan.splits(Set.of(2L))).isEmpty();
  }
}
