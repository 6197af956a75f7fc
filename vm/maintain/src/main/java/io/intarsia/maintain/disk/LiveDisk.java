package io.intarsia.maintain.disk;

import io.intarsia.bytes.WritableDisk;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.bind.Mask;
import java.io.IOException;
import java.util.List;

/** The parts of a live image that a back end is to use. */
public record LiveDisk(LiveImages images, String live, List<Part> parts, PartUsage usage) {
  public LiveDisk(LiveImages images, String live, List<Part> parts) {
    this(images, live, parts, new PartUsage(Mask.NONE));
  }

  public WritableDisk open(Part part) throws IOException {
    return new PartDisk(images.open(live), part, usage);
  }
}
