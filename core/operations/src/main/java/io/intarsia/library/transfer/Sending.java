package io.intarsia.library.transfer;

import io.intarsia.bytes.Budget;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.store.frame.FrameCodec;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/** Reads groups from a store and compresses them, on several threads. */
public final class Sending {
  /** Higher levels save one or two percent, and take twice as long. */
  private static final int LEVEL = 3;

  private Sending() {}

  /** How many groups are packed or unpacked at once. */
  static int groupsInFlight(int threads) {
    return OrderedWork.withBuffers(threads + 1, 4 * Group.MAX_BYTES);
  }

  static void send(SharedNames names, List<Group> groups, DataOutputStream out) throws IOException {
    send(names::chunk, name -> names.get(name).encode(), groups, out);
  }

  /** Sends from any source of bytes. */
  public static void send(
      Parcel.Bytes chunks, Parcel.Bytes objects, List<Group> groups, DataOutputStream out)
      throws IOException {

    try (FrameCodec codec = new FrameCodec(LEVEL);
        OrderedWork<Parcel> work =
            new OrderedWork<>(
                "send",
                Budget.STREAM_BYTES,
                Sending::groupsInFlight,
                parcel -> parcel.write(out))) {
      Parcel.Packer packer = new Parcel.Packer(codec);
      for (Group group : groups) {
        Parcel.Bytes bytes = group.kind() == Group.Kind.OBJECTS ? objects : chunks;
        work.submit(() -> packer.pack(group, bytes));
      }
      work.drain();
      Group.writeEnd(out);
    }
  }
}
