package io.intarsia.maintain.backend.kernel;

import io.intarsia.library.view.StoredPlace;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.host.LoopDevice;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An image's loop devices: one per volume, and a partitioned one, which boot loaders need. */
final class LoopDevices implements Closeable {
  private final Path files;
  private final List<LoopDevice> attached = new ArrayList<>();
  private final Map<Part, LoopDevice> parts = new HashMap<>();
  private @Nullable LoopDevice disk;
  private boolean hasPartition;

  /** The directory {@code files} exposes the disk and its parts as files. */
  LoopDevices(Path files) {
    this.files = files;
  }

  LoopDevice of(Part part) throws IOException {
    LoopDevice device = parts.get(part);
    if (device == null && part.details().kind() == StoredPlace.Kind.PARTITION) {
      disk = disk == null ? attach(Part.DISK) : disk;
      device = disk.partition(part.pieces().getFirst().offset());
      hasPartition |= device != null;
    }
    device = device == null ? attach(part.fileName()) : device;
    parts.put(part, device);
    return device;
  }

  @Nullable String diskName() {
    return disk != null && hasPartition ? disk.name() : null;
  }

  private LoopDevice attach(String file) throws IOException {
    LoopDevice device = LoopDevice.attach(files.resolve(file));
    attached.add(device);
    return device;
  }

  /** Detaches the devices lazily: the kernel frees each one when its last user goes away. */
  @Override
  public void close() throws IOException {
    for (LoopDevice each : attached) {
      each.detach();
    }
    attached.clear();
  }
}
