package io.intarsia.bytes.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostMemoryTest {
  private static final long GIB = 1L << 30;

  @TempDir Path root;

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text + "\n");
  }

  private long capacity(long availableGib, long residentGib) throws IOException {
    write(
        "proc/meminfo", "MemTotal: 268435456 kB\nMemAvailable:   " + (availableGib << 20) + " kB");
    write("proc/self/status", "Name:\tjava\nRssAnon:\t" + (residentGib << 20) + " kB");
    return Budget.capacity(new HostMemory(root), GIB, 28 * GIB) / GIB;
  }

  @Test
  void aProcessLeavesAsMuchAsItTakes() throws IOException {
    assertThat(capacity(200, 0)).as("the heap's limit").isEqualTo(28);
    assertThat(capacity(12, 0)).as("VMs use most of the host").isEqualTo(6);
    assertThat(capacity(8, 4)).as("its own use does not count").isEqualTo(6);
    assertThat(capacity(4, 4)).as("another backup's does").isEqualTo(4);
    assertThat(capacity(0, 0)).as("the base heap").isEqualTo(1);
  }

  @Test
  void theTightestControlGroupDecides() throws IOException {
    write("proc/self/cgroup", "0::/system.slice/backup.service");
    write("sys/fs/cgroup/system.slice/backup.service/memory.max", "max");
    write("sys/fs/cgroup/system.slice/memory.max", "" + 10 * GIB);
    write("sys/fs/cgroup/system.slice/memory.stat", "file " + 6 * GIB + "\nanon " + 4 * GIB);
    assertThat(capacity(200, 0)).isEqualTo(3);
  }

  @Test
  void theThrottlingLimitAndSharedMemoryCount() throws IOException {
    write("proc/self/cgroup", "0::/");
    write("sys/fs/cgroup/memory.max", "max");
    write("sys/fs/cgroup/memory.high", "" + 12 * GIB);
    write("sys/fs/cgroup/memory.stat", "anon " + 2 * GIB + "\nshmem " + 6 * GIB);
    assertThat(capacity(200, 0)).isEqualTo(2);
  }

  @Test
  void aContainerWithCgroupV1SeesItsGroupAsTheRoot() throws IOException {
    write("proc/self/cgroup", "4:memory:/docker/abc\n0::/");
    write("sys/fs/cgroup/memory/memory.limit_in_bytes", "" + 10 * GIB);
    write("sys/fs/cgroup/memory/memory.stat", "total_rss " + 2 * GIB);
    assertThat(capacity(200, 0)).isEqualTo(4);
  }

  @Test
  void theZfsCacheIsAvailable() throws IOException {
    write("proc/spl/kstat/zfs/arcstats", "c_min   4   " + GIB + "\nsize    4   " + 9 * GIB);
    assertThat(capacity(2, 0)).isEqualTo(5);
  }

  @Test
  void withoutReportsTheHeapIsTheLimit() {
    assertThat(Budget.capacity(new HostMemory(root), GIB, 2 * GIB)).isEqualTo(2 * GIB);
  }
}
