package io.intarsia.remote.protocol;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.remote.protocol.SentMachine.Disk;
import io.intarsia.remote.protocol.SentMachine.File;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the server validates a client's description of a machine. */
class RemoteMachineTest {
  private static Disk disk(long size, int changed, int data) {
    return new Disk("disk", size, 512, 0, changed, data);
  }

  /**
   * @param numbers the entire contents of the machine's file
   */
  private static void assertRejected(
      String message, List<Disk> disks, List<File> files, long... numbers) throws IOException {
    ByteBuffer file = ByteBuffer.allocate(numbers.length * Long.BYTES);
    file.asLongBuffer().put(numbers);
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    Wire client = new Wire(InputStream.nullInputStream(), sent, 0);
    client.send(SentMachine.MESSAGE, new SentMachine(disks, files, null));
    client.send(OfferedFiles.FILE, new OfferedFiles.Descriptor(0, file.capacity(), "file"));
    client.sendData(file.array(), 0, file.capacity());
    client.flush();
    InputStream received = new ByteArrayInputStream(sent.toByteArray());
    assertThatThrownBy(
            () -> RemoteMachine.of(new Wire(received, OutputStream.nullOutputStream(), 1 << 20)))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining(message);
  }

  @Test
  void rejectsCountsAndSizesOutOfRange() throws IOException {
    Disk valid = disk(512, 0, 0);
    for (List<Disk> disks :
        List.of(
            Collections.nCopies(257, valid),
            List.of(disk(-1, 0, 0)),
            List.of(disk(Long.MAX_VALUE, 0, 0)),
            List.of(disk(512, -1, 0)),
            Collections.nCopies(2, disk(512, Integer.MAX_VALUE, 0)),
            Collections.nCopies(2, disk(512, 0, SentMachine.MAX_RANGES)))) {
      assertRejected("server's limits", disks, List.of());
    }
    for (List<File> files :
        List.of(
            Collections.nCopies(17, new File("file", 0)),
            List.of(new File("file", -1)),
            List.of(new File("file", 2 << 20)))) {
      assertRejected("server's limits", List.of(valid), files);
    }
  }

  @Test
  void rejectsInvalidRangesAndTruncatedData() throws IOException {
    List<Disk> disk = List.of(disk(512, 1, 1));
    assertRejected("unsorted", disk, List.of(), 0, 513, 0, 1);
    assertRejected("unsorted", disk, List.of(), -1, 1, 0, 1);
    assertRejected("unsorted", List.of(disk(512, 2, 0)), List.of(), 0, 9, 8, 10);
    assertRejected("configuration file is truncated", disk, List.of(), 0, 512, 0, 512);
  }
}
