package io.intarsia.command.table;

/** How the JVM is tuned for a command. The launcher, start.sh, has the options of each profile. */
public enum JvmProfile {
  /** Room for the caches of a command that reads stored disks, or of a backup. */
  STANDARD(224),
  SNAPSHOT(224),
  TRANSFER(224),
  SUPERVISOR(224),
  IMPORT(112),
  /** Serves an image's files and disks to a command that waits for each request. */
  EDITOR(224),
  /** Several jobs keep their images' trees for a while, beside the advisories. */
  PATCHER(512),
  /** Frequent pauses would stall the VMs that a server's disks belong to. */
  DISK_SERVER(360),
  /** Also waits out outages, because a guest survives a long wait better than an I/O error. */
  VM_SERVER(192),
  WEB_SERVER(360);

  /** Garbage may stay in the heap up to this size. */
  public final long heapFloorBytes;

  JvmProfile(long heapFloorMebibytes) {
    heapFloorBytes = heapFloorMebibytes << 20;
  }
}
