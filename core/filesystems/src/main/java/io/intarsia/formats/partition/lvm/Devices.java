package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.Assembly;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.MirrorPair;
import io.intarsia.formats.partition.Volume;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What all volume groups of an image share: its physical volumes, findings and limits. */
final class Devices {
  private static final String WHERE = "LVM";
  private static final int MAX_THIN_BLOCKS = 1 << 20;

  private final ByteSource space;
  private final Map<String, Member> present = new HashMap<>();
  private final Set<String> duplicated = new HashSet<>();
  private final Map<String, String> problems = new HashMap<>();
  private final List<MirrorPair> mirrors = new ArrayList<>();
  private long fragments;
  private int thinBlocks;

  Devices(ByteSource space) {
    this.space = space;
  }

  /** Returns false if there already is a physical volume with this UUID, given without dashes. */
  boolean add(String uuid, Member member) {
    boolean isFirst = present.putIfAbsent(uuid, member) == null;
    if (!isFirst) {
      duplicated.add(uuid);
    }
    return isFirst;
  }

  /** Cloned disks have the same UUIDs, so a group of several could be pieced together wrongly. */
  Member require(String uuid, boolean isOneOfSeveral) throws UnsupportedException {
    String key = uuid.replace("-", "");
    Member member = present.get(key);
    if (member == null) {
      throw new UnsupportedException(
          WHERE, "its physical volume " + uuid + " is not in this image");
    }
    if (isOneOfSeveral && duplicated.contains(key)) {
      throw new UnsupportedException(WHERE, "several physical volumes have the UUID " + uuid);
    }
    return member;
  }

  ByteSource open(String name, VolumeMap map) throws IOException {
    return VolumeSource.open(space, name, map);
  }

  /** Keeps the first problem of each member. */
  void problem(String member, String problem) {
    problems.putIfAbsent(member, problem);
  }

  void mirror(MirrorPair mirror) {
    mirrors.add(mirror);
    countFragments(mirror.copy().segments().size());
  }

  void countFragments(long count) {
    fragments += count;
  }

  void requireRoom() throws UnsupportedException {
    if (fragments > VolumeMap.MAX_SEGMENTS) {
      throw new UnsupportedException(
          WHERE, "the image's LVM volumes have more than " + VolumeMap.MAX_SEGMENTS + " fragments");
    }
  }

  void countThinBlock() throws UnsupportedException {
    if (++thinBlocks > MAX_THIN_BLOCKS) {
      throw new UnsupportedException(WHERE, "the image has too much thin pool metadata");
    }
  }

  Assembly assembly(List<Volume> volumes) {
    return new Assembly(volumes, problems, mirrors);
  }
}
