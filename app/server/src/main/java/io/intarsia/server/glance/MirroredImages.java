package io.intarsia.server.glance;

import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.service.ServiceFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Copies OpenStack image records (IDs, formats and properties) to a mirror. */
public final class MirroredImages {
  private MirroredImages() {}

  /** Both libraries must be local and have administrator permissions. */
  public static void copy(LocalServices from, LocalServices to) throws IOException {
    Map<Long, String> names = new HashMap<>();
    from.list().forEach(image -> names.put(image.id(), image.name()));
    Map<String, Long> ids = new HashMap<>();
    for (ImageSummary image : to.list()) {
      ids.put(image.name(), image.id());
    }
    ServiceFiles source = from.serviceFiles();
    ServiceFiles target = to.serviceFiles();
    List<String> files = new ArrayList<>(source.list(SavedImages.FOLDER));
    files.add(MetadataDefinitions.FILE);
    for (String file : files) {
      String text = source.read(file);
      if (text != null && !file.equals(MetadataDefinitions.FILE)) {
        GlanceImage image = GlanceImage.ofJson(text);
        long stored = ids.getOrDefault(names.getOrDefault(image.stored(), ""), 0L);
        text =
            stored == 0 && image.stored() != 0
                ? null
                : image.storedAs(stored, image.version()).toJson();
      }
      String wanted = text;
      if (wanted != null && !wanted.equals(target.read(file))) {
        target.change(file, _ -> wanted);
      }
    }
  }
}
