package io.intarsia.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What only some processes may do. Each is tried once, because the user ID does not tell: in an
 * ordinary container, root may change the owners of files, but may not mount or create namespaces.
 *
 * @see Needs
 */
public enum Privilege {
  /** All that root may do on a host. The loop retries, since processes race for a loop device. */
  MOUNT(
      "needs root with loop devices, FUSE and namespaces; in a container, use --privileged",
      """
      test -c /dev/fuse; true </dev/fuse
      unshare --mount --propagation slave true
      mke2fs -q -F -t ext4 image 1M; mkdir point
      for attempt in $(seq 10); do
        unshare --mount --propagation slave mount -o ro,loop,noload image point && exit
        sleep 0.2
      done
      false
      """),

  /** Giving files to other users, and running programs as them. */
  OTHER_USERS(
      "needs root, to act as other users",
      "touch file; chown 65533 file; setpriv --reuid=65533 --regid=65533 --clear-groups true"),

  /** Running a program that takes itself for an ordinary user, but may use this one's files. */
  HIDE_ROOT(
      "needs a user namespace, or an ordinary user; in a container, use --privileged",
      "[ $(id -u) != 0 ] || unshare --map-user=65534 --map-group=65534 true");

  private static final String IN_SCRATCH_DIRECTORY =
      "PATH=$PATH:/usr/sbin:/sbin; work=$(mktemp -d); trap 'rm -rf \"$work\"' EXIT; cd \"$work\"\n";
  private static final Map<Privilege, Boolean> RESULTS = new ConcurrentHashMap<>();

  final String reason;
  private final String probe;

  Privilege(String reason, String probe) {
    this.reason = reason;
    this.probe = probe;
  }

  /** A test that does less without the privilege must end with {@link #assume}. */
  public boolean isAvailable() {
    return RESULTS.computeIfAbsent(this, Privilege::tryIt);
  }

  /** Skips the rest of the test if this process lacks the privilege. */
  public void assume() {
    assumeTrue(isAvailable(), reason);
  }

  private boolean tryIt() {
    try {
      Process shell =
          new ProcessBuilder("sh", "-ec", IN_SCRATCH_DIRECTORY + probe)
              .redirectErrorStream(true)
              .start();
      shell.getInputStream().transferTo(System.out);
      return shell.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
