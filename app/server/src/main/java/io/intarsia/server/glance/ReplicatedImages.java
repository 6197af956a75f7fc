package io.intarsia.server.glance;

import io.intarsia.library.LocalServices;
import io.intarsia.library.service.ServiceFiles;
import java.io.IOException;

/** Replicates OpenStack image records (IDs, formats and properties) to another store. */
public final class ReplicatedImages {
  private ReplicatedImages() {}

  /** Both libraries must be local and have administrator permissions. */
  public static void copy(LocalServices from, LocalServices to) throws IOException {
    from.cloudImages().copyTo(to.cloudImages());
    String definitions = from.serviceFiles().read(MetadataDefinitions.FILE);
    ServiceFiles target = to.serviceFiles();
    if (definitions != null && !definitions.equals(target.read(MetadataDefinitions.FILE))) {
      target.change(MetadataDefinitions.FILE, _ -> definitions);
    }
  }
}
