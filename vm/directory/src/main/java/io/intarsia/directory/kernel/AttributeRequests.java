package io.intarsia.directory.kernel;

import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.NodeAttributes;
import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.kernel.Structures;
import io.intarsia.fuse.node.ErrnoException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Handles requests for attributes. Each method writes the reply. Thread-safe. */
record AttributeRequests(
    Names names,
    NodeAttributes attributes,
    OpenFiles files,
    FileAttributes commands,
    PrivilegeRemover privileges,
    Reply reply) {
  private static final int MODE = 1;
  private static final int USER = 1 << 1;
  private static final int GROUP = 1 << 2;
  private static final int SIZE = 1 << 3;
  private static final int ACCESSED = 1 << 4;
  private static final int MODIFIED = 1 << 5;
  private static final int ACCESSED_NOW = 1 << 7;
  private static final int MODIFIED_NOW = 1 << 8;
  private static final int KILL_SUIDGID = 1 << 11;
  private static final int PERMISSIONS = 07777;

  void status(Message message) throws IOException {
    reply.status(message, names.node(message.node()));
  }

  void change(Message message) throws IOException {
    long node = message.node();
    int valid = message.getInt(0);
    if ((valid & (USER | GROUP)) != 0 && !names.node(node).isDirectory()) {
      attributes.removePrivileges(node, true);
    }
    if ((valid & SIZE) != 0) {
      privileges.beforeWrite(node, (valid & KILL_SUIDGID) != 0);
      truncate(node, message.getLong(16));
    }
    if ((valid & ~SIZE) != 0) {
      FileBytes open = files.known(node);
      if (open != null) {
        open.flushAttributes(); // or it would overwrite the time that is set here
      }
      attributes.change(
          node,
          (valid & MODE) == 0 ? null : message.getInt(68) & PERMISSIONS,
          (valid & USER) == 0 ? null : message.getInt(76),
          (valid & GROUP) == 0 ? null : message.getInt(80),
          time(message, valid, ACCESSED, ACCESSED_NOW, 32, 56),
          time(message, valid, MODIFIED, MODIFIED_NOW, 40, 60));
    }
    privileges.invalidate(node);
    status(message);
  }

  private void truncate(long node, long size) throws IOException {
    if (!names.node(node).isFile()) {
      throw new ErrnoException(ErrnoException.EINVAL);
    }
    FileBytes file = files.open(node);
    try {
      file.truncate(size);
    } finally {
      files.close(file);
    }
  }

  private static @Nullable Long time(
      Message message, int valid, int given, int now, int seconds, int nanos) {
    if ((valid & now) != 0) {
      return Names.now();
    }
    return (valid & given) == 0
        ? null
        : message.getLong(seconds) * 1_000_000_000L + message.getInt(nanos);
  }

  void value(Message message) throws IOException {
    byte[] name = message.getName(8);
    byte[] value = commands.value(message, name);
    if (value == null) {
      value = attributes.value(message.node(), name);
    }
    if (value == null) {
      throw new ErrnoException(ErrnoException.ENODATA);
    }
    Structures.putSized(message, value);
  }

  void list(Message message) throws IOException {
    Structures.putSized(message, attributes.list(message.node()));
  }

  void put(Message message) throws IOException {
    byte[] name = message.getName(8);
    int length = message.getInt(0);
    byte[] value = new byte[length];
    message.bytes(8 + name.length + 1, length).get(value);
    if (!commands.put(message, name, value)) {
      attributes.put(message.node(), name, value, message.getInt(4));
      privileges.invalidate(message.node());
    }
  }

  void remove(Message message) throws IOException {
    attributes.remove(message.node(), message.getName(0));
  }
}
