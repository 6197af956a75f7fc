package io.intarsia.directory;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeAttributes;
import io.intarsia.directory.names.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** File modes and POSIX ACLs stay consistent, as the kernel expects of a file system. */
class AccessListsTest {
  private static final byte[] ACCESS = bytes("system.posix_acl_access");
  private static final byte[] DEFAULT = bytes("system.posix_acl_default");

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** What {@code setfacl -m u::OWNER,u:1234:rwx,g::r-x,m::MASK,o::OTHERS} writes. */
  private static byte[] acl(int owner, int mask, int others) {
    return HexFormat.ofDelimiter(" ")
        .parseHex(
            ("02 00 00 00 01 00 0%d 00 ff ff ff ff 02 00 07 00 d2 04 00 00 04 00 05 00 ff ff ff ff"
                    + " 10 00 0%d 00 ff ff ff ff 20 00 0%d 00 ff ff ff ff")
                .formatted(owner, mask, others));
  }

  @Test
  void inheritsTheDefaultAclAndKeepsItInSyncWithTheMode(@TempDir Path work) throws IOException {
    try (Names names = Names.create(work.resolve("names"), "i", 0, 0)) {
      NodeAttributes attributes = new NodeAttributes(names);
      attributes.put(Names.TOP, DEFAULT, acl(7, 7, 0), 0);
      Tree.NewNode newFile = new Tree.NewNode(Node.FILE | 0666, 077, 0, 0, 0, null);
      long file = new Tree(names).create(Names.TOP, bytes("file"), newFile).id();
      assertEquals(Node.FILE | 0660, names.node(file).mode());
      assertArrayEquals(acl(6, 6, 0), attributes.value(file, ACCESS));

      attributes.change(file, 0444, null, null, null, null);
      assertArrayEquals(acl(4, 4, 4), attributes.value(file, ACCESS));

      attributes.put(file, ACCESS, acl(7, 5, 1), 0);
      assertEquals(Node.FILE | 0751, names.node(file).mode());

      byte[] minimalAcl =
          HexFormat.of().parseHex("0200000001000600ffffffff04000400ffffffff20000000ffffffff");
      attributes.put(file, ACCESS, minimalAcl, 0);
      assertEquals(Node.FILE | 0640, names.node(file).mode());
      assertNull(attributes.value(file, ACCESS));
    }
  }
}
