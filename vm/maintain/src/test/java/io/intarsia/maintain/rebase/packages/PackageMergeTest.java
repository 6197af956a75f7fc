package io.intarsia.maintain.rebase.packages;

import static io.intarsia.maintain.rebase.packages.PackageBuild.areSame;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.maintain.rebase.merge.Conflict.Resolution;
import io.intarsia.maintain.rebase.packages.PackageMerge.Mark;
import io.intarsia.packages.VersionOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decision for one package. {@code PackageRebaseTest} runs the package managers. */
class PackageMergeTest {
  /** A version, followed by {@code b} if another vendor built it. */
  private static final List<String> BUILDS = List.of("none", "1", "2", "2b", "3", "3b", "1:0");

  private static @Nullable PackageBuild build(String text) {
    return text.equals("none")
        ? null
        : new PackageBuild(text.replace("b", ""), text.endsWith("b") ? "B" : "A", text, "");
  }

  private static PackageMerge merge(
      String common, String ours, String theirs, Mark mark, @Nullable Resolution preference) {
    return new PackageMerge(
        "p", build(common), build(ours), build(theirs), mark, VersionOrder.RPM, preference);
  }

  private static List<PackageMerge> allCombinations() {
    List<PackageMerge> all = new ArrayList<>();
    for (String common : BUILDS) {
      for (String ours : BUILDS) {
        for (String theirs : BUILDS) {
          for (Mark mark : Mark.values()) {
            for (Resolution preference : Arrays.asList(null, Resolution.OURS, Resolution.THEIRS)) {
              all.add(merge(common, ours, theirs, mark, preference));
            }
          }
        }
      }
    }
    return all;
  }

  @Test
  void requestsNoChangeThatTheBaseDidNotMake() {
    assertThat(allCombinations())
        .filteredOn(each -> areSame(each.common(), each.theirs()))
        .isNotEmpty()
        .noneMatch(each -> each.takesTheirs() || each.conflict(null) != null);
  }

  @Test
  void followsTheBaseIfTheImageMadeNoChoice() {
    assertThat(allCombinations())
        .filteredOn(each -> each.mark() == Mark.NONE && areSame(each.common(), each.ours()))
        .filteredOn(each -> !areSame(each.common(), each.theirs()))
        .isNotEmpty()
        .allMatch(each -> each.takesTheirs() && each.conflict(each.change()) == null);
  }

  @Test
  void neverTouchesAHeldPackage() {
    assertThat(allCombinations())
        .filteredOn(each -> each.mark() == Mark.HELD)
        .isNotEmpty()
        .noneMatch(each -> each.takesTheirs() || each.offersTheirs() || each.mayBeRemoved());
  }

  @Test
  void reportsEveryChangeThatCanUndoAChoice() {
    assertThat(allCombinations())
        .filteredOn(each -> !areSame(each.common(), each.ours()) && !isFurtherUpgrade(each))
        .filteredOn(each -> each.offersTheirs() || (each.mayBeRemoved() && each.ours() != null))
        .isNotEmpty()
        .allSatisfy(each ->
            assertThat(Objects.requireNonNull(each.conflict(each.change())).resolution())
                .isNotEqualTo(Resolution.OURS));
  }

  private static boolean isFurtherUpgrade(PackageMerge merge) {
    return merge.ours() != null
        && rank(merge.common()) < rank(merge.ours())
        && rank(merge.ours()) < rank(merge.theirs());
  }

  private static int rank(@Nullable PackageBuild build) {
    return build == null ? 0 : BUILDS.indexOf(build.version());
  }

  @ParameterizedTest
  @CsvSource({
    // old base, image, new base, mark, option, result, conflict
    "1,    2,    3,    NONE,      ,       3,",
    "1,    3,    2,    NONE,      THEIRS, 3,",
    "none, 3,    1:0,  NONE,      ,       1:0,",
    "1,    none, 2,    NONE,      THEIRS, none,",
    "2,    1,    3,    NONE,      ,       1,    OURS",
    "2,    1,    3,    NONE,      THEIRS, 3,    THEIRS",
    "2,    1,    none, AUTOMATIC, ,       1,    OURS",
    "2,    3,    1,    NONE,      ,       3,    OURS",
    "2,    2b,   3,    NONE,      ,       2b,   OURS",
    "1,    2b,   3,    NONE,      ,       2b,   OURS",
    "1,    2b,   3b,   NONE,      ,       3b,",
    "1,    2,    2b,   NONE,      ,       2,    OURS",
    "1,    2,    none, NONE,      ,       2,    OURS",
    "1,    2,    none, AUTOMATIC, ,       none, THEIRS",
    "none, none, 1,    DECLINED,  ,       none, OURS",
    "1,    1,    2,    HELD,      THEIRS, 1,    OURS"
  })
  void resolvesChangesOnBothSides(
      String common,
      String ours,
      String theirs,
      Mark mark,
      @Nullable Resolution option,
      String result,
      @Nullable Resolution resolution) {
    PackageMerge merge = merge(common, ours, theirs, mark, option);
    assertThat(merge.takesTheirs() ? theirs : ours).isEqualTo(result);
    PackageConflict conflict = merge.conflict(merge.takesTheirs() ? merge.change() : null);
    assertThat(conflict == null ? null : conflict.resolution()).isEqualTo(resolution);
  }

  @ParameterizedTest
  @CsvSource({"1, NONE, true", "none, NONE, true", "none, AUTOMATIC, false"})
  void dependenciesOverrideDeliberateChoicesOnlyWithAnOpenConflict(
      String ours, Mark mark, boolean isDeliberate) {
    PackageMerge merge = merge("2", ours, "2", mark, null);
    assertThat(merge.offersTheirs()).isTrue();
    assertThat(Objects.requireNonNull(merge.conflict(merge.change())).resolution())
        .isEqualTo(isDeliberate ? null : Resolution.THEIRS);
    assertThat(merge("2", ours, "2", mark, Resolution.OURS).offersTheirs())
        .isEqualTo(!isDeliberate);
  }
}
