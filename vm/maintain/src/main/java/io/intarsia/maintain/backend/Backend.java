package io.intarsia.maintain.backend;

import io.intarsia.boot.network.GuestNetwork;
import io.intarsia.maintain.agent.Agent;
import io.intarsia.maintain.disk.Part;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A kernel that has the parts of a live image as block devices, and an agent that runs on it as
 * root. Everything else about an opened system is the same in both implementations. Strings are the
 * agent's paths, as {@link io.intarsia.maintain.agent.RawText}. Not thread-safe.
 */
public interface Backend extends Closeable {
  Agent agent();

  /** An empty directory on which to mount the system. */
  String root();

  /** The name of a part's block device in {@code /dev}; a partition of the disk, if possible. */
  String device(Part part) throws IOException;

  /** The name of the whole disk's block device; null if no partition of it is in use. */
  @Nullable String diskDevice();

  /** A file or device with exactly the bytes of a part, for a {@link BackendTool}. */
  String file(Part part);

  /** Makes a program of the host available to the agent. */
  void install(String program) throws IOException;

  /** The {@code PATH} in which the agent finds those programs, and a shell. */
  String toolPath();

  /** Creates a private host directory for large files, which is deleted even after a kill. */
  Path createScratch() throws IOException;

  /** Makes the present files of such a directory available to the agent, and returns its path. */
  String share(Path scratch) throws IOException;

  /** An empty directory on which to mount another file system, which ends with the back end. */
  String spareMountPoint();

  /** The network of the image's programs. */
  GuestNetwork network() throws IOException;

  /** The file of that network's namespace; empty if it is the agent's own. */
  String networkNamespace() throws IOException;

  /** Prepares to run programs for an ELF machine type, as far as the host has an emulator. */
  default void emulate(int machine) throws IOException {}

  /** Provides the files of a part whose driver the kernel lacks; false if that is not possible. */
  default boolean mountWithoutDriver(Part part, String directory) throws IOException {
    return false;
  }

  /** Writes the changes to such files to the disk. */
  default void saveWithoutDriver() throws IOException {}

  /** Whether the kernel gives new files SELinux labels from a policy that is not the image's. */
  default boolean appliesOwnLabels() {
    return false;
  }

  /** Ends the agent. Whatever is still mounted is left as after a crash. */
  @Override
  void close() throws IOException;
}
