package io.intarsia.bytes.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameListTest {
  private static NameList images(int count) {
    return NameList.of(IntStream.rangeClosed(1, count).mapToObj(i -> "image" + i).toList(), ", ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4  | 30 | image1, image2, image3, image4",
        "4  | 29 | image1, image2 and 2 more",
        "12 | 26 | image1, image2 and 10 more",
        "12 | 25 | image1 and 11 more",
        "12 | 1  | image1 and 11 more",
        "2  | 1  | image1, image2",
        "1  | 1  | image1"
      })
  void keepsAsManyNamesAsFitAndCountsTheRest(int count, int widthChars, String expected) {
    assertThat(images(count).within(widthChars)).isEqualTo(expected);
  }

  @Test
  void aMessageSaysWhereTheRestIsOnlyIfItOmitsNames() {
    assertThat(images(14).inMessage("see list")).endsWith("image13, image14");
    assertThat(images(15).inMessage("see list")).endsWith("image6 and 9 more (see list)");
  }

  @Test
  void wrapsBetweenNames() {
    assertThat(images(5).wrapped(15))
        .containsExactly("image1, image2,", "image3, image4,", "image5");
    assertThat(NameList.of(List.of("overlong", "b"), " ").wrapped(3))
        .containsExactly("overlong", "b");
  }
}
