package io.intarsia.maintain.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.PatchOption;
import io.intarsia.catalog.PatchOption.Kind;
import io.intarsia.library.status.ImageOptions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OptionsDigestTest {
  private static OptionsDigest given(Kind kind, String value) {
    ImageOptions options = ImageOptions.NONE.overriddenBy(List.of(PatchOption.of(kind, value)));
    return OptionsDigest.of(options, options);
  }

  @Test
  void aDigestWithPositionsMeansTheSameAsOneWithNames() {
    // What release 0.9.0 stored for --run false.
    var stored = new OptionsDigest("0".repeat(16) + "1fcbcf165908dd18" + "0".repeat(96));

    assertThat(given(Kind.RUN, "false").isSameAs(stored)).isTrue();
    assertThat(given(Kind.TEST, "false").isSameAs(stored)).isFalse();
    assertThat(given(Kind.RUN, "false").upholds(stored)).isTrue();
    assertThat(given(Kind.RUN, "corrected").upholds(stored)).isFalse();
    assertThat(new OptionsDigest("").upholds(stored)).isTrue();
  }

  @Test
  void anUnknownOptionDoesNotHideACorrectedOne() {
    var stored = new OptionsDigest("ffff0123456789" + given(Kind.RUN, "false").text());

    assertThat(given(Kind.RUN, "corrected").upholds(stored)).isFalse();
    assertThat(given(Kind.RUN, "false").upholds(stored)).isTrue();
  }

  @Test
  void eachOptionHasAKeyOfItsOwn() {
    assertThat(
            Stream.<Enum<?>>concat(
                    Stream.of(Kind.values()), Stream.of(PatchOperations.Setting.values()))
                .map(kind -> Attempt.digest(kind.name()).substring(0, 4)))
        .doesNotHaveDuplicates();
  }
}
