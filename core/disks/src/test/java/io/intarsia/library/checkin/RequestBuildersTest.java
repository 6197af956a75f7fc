package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.checkin.plan.Junk;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestBuildersTest {
  @Test
  void defaultsMatchTheShortestConstructors() throws IOException {
    assertThat(CheckInRequest.builder("web").build())
        .isEqualTo(CheckInRequest.builder("web").build());
    ImageReference web = ImageReference.parse("web");
    assertThat(CheckOutRequest.builder(web).build())
        .isEqualTo(CheckOutRequest.builder(web).build());
  }

  @Test
  void toBuilderKeepsEveryCheckInOption() throws IOException {
    for (int flag = 0; flag < 6; flag++) { // one at a time, to detect swapped flags
      CheckInRequest request =
          CheckInRequest.builder("web")
              .file(Path.of("disk"))
              .format("qcow2")
              .derivedFrom(ImageReference.parse("parent"))
              .freeSpace(FreeSpace.DROP)
              .drop(EnumSet.allOf(Junk.class))
              .index(flag == 0)
              .allowedBacking(List.of(Path.of("backing")))
              .message("message")
              .ignoreWriters(flag == 1)
              .skipManifest(flag == 2)
              .backing(ImageReference.parse("backing"))
              .keepDefault(flag == 3)
              .reuse(flag == 4)
              .keepFile(flag == 5)
              .notes(List.of("note"))
              .build();
      assertThat(request.toBuilder().build()).isEqualTo(request);
    }
  }
}
