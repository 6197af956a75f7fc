package io.intarsia.live.move;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveOrigins;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.Moves;
import io.intarsia.live.WriterHost;
import io.intarsia.live.protocol.NodeMessage;
import io.intarsia.live.protocol.NodeReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** This host's live images as their owner sees them. Answers other nodes. Thread-safe. */
final class OwnedImages {
  private final MoveContext node;
  private final Map<Long, OwnedImage> images = new ConcurrentHashMap<>();
  private final Object tidying = new Object();

  /** The last record that {@link #tidy} has seen; null if it must look again. */
  private volatile @Nullable String tidied;

  OwnedImages(MoveContext node) {
    this.node = node;
  }

  /** Throws {@link Denial.GoneException} unless the live image is on this host. */
  OwnedImage get(long id) throws IOException {
    OwnedImage known = images.get(id);
    if (known != null) {
      return known;
    }
    LiveOrigins origins = node.records().origins();
    for (LiveRecord live : origins.images()) {
      if (live.id() == id && live.isHere() && !origins.isSuperseded(live)) {
        return get(live, origins.of(live));
      }
    }
    throw new Denial.GoneException("number " + id);
  }

  synchronized OwnedImage get(LiveRecord live, long origin) throws IOException {
    OwnedImage image = images.get(live.id());
    if (image == null) {
      image = new OwnedImage(node, live, origin);
      images.put(live.id(), image);
    }
    return image;
  }

  /** Answers any message but {@code HAS_CLIENT}. */
  NodeReply answer(NodeMessage message) throws IOException {
    return switch (message.type()) {
      case DESCRIBE -> get(message.first()).describe(sender(message));
      case ACQUIRE -> {
        long session =
            get(message.first())
                .admission()
                .grant(sender(message), Duration.ofNanos(message.length()));
        yield NodeReply.done(session, new byte[0]);
      }
      case RELEASE -> {
        get(message.first()).admission().release(message.session());
        yield NodeReply.DONE;
      }
      case READ, WRITE, ZERO -> get(message.first()).execute(message);
      case COMMIT, LAST_COMMIT -> commit(message);
      case SURRENDER -> surrender(get(message.first()), message.sender());
      case MOVED -> {
        tidyRecords();
        yield NodeReply.DONE;
      }
      case HAS_CLIENT -> throw new IllegalArgumentException("not a message for an owner");
    };
  }

  private static WriterHost sender(NodeMessage message) throws LibraryException {
    if (message.data().length == 0) {
      throw new LibraryException(
          "the node that asks for this disk runs a release before 0.8.0; upgrade it");
    }
    return new WriterHost(message.sender(), new String(message.data(), StandardCharsets.UTF_8));
  }

  private static NodeReply surrender(OwnedImage image, String asker) throws IOException {
    try {
      return NodeReply.done(image.surrender(), new byte[0]);
    } catch (Denial.InUseException e) {
      if (!image.admission().isMovingTo(asker)) {
        throw e;
      }
      return NodeReply.of(
          NodeReply.Status.TRY_AGAIN,
          "this host's node has not finished moving '%s'; see its log".formatted(image.name()));
    }
  }

  /** The names of the live images that VMs on other hosts still depend on. */
  List<String> forwarded() throws IOException {
    List<String> names = new ArrayList<>();
    for (OwnedImage image : images.values()) {
      if (image.admission().isLeaving()) {
        names.add(image.name());
      }
    }
    return names;
  }

  /** Whether another host is asking for one of them. */
  boolean isAnyWanted() {
    return images.values().stream().anyMatch(image -> image.admission().isWanted());
  }

  private NodeReply commit(NodeMessage message) throws IOException {
    List<String> names = new ArrayList<>();
    for (long id : message.live()) {
      names.add(get(id).record().name());
    }
    node.requireDatabase();
    node.images().commitPrivately(names);
    if (message.type() == NodeMessage.Type.LAST_COMMIT) {
      for (long id : message.live()) {
        get(id).admission().allowMove(message.sender());
      }
    }
    return NodeReply.DONE;
  }

  /** The names of the live images that each other host writes to. */
  Collection<Set<String>> namesByWriter() {
    Map<String, Set<String>> names = new HashMap<>();
    for (OwnedImage image : images.values()) {
      if (image.admission().access() instanceof Access.Remote remote) {
        names.computeIfAbsent(remote.writer().host(), _ -> new HashSet<>()).add(image.name());
      }
    }
    return names.values();
  }

  /** Makes up for messages that were lost. While nothing is forwarded, it only follows records. */
  void tidy() throws IOException {
    if (!node.host().lastRecordSeen().equals(tidied)) {
      tidyRecords();
    }
    for (OwnedImage image : images.values()) {
      attempt(image.admission()::releaseIfIdle);
    }
  }

  private void tidyRecords() throws IOException {
    synchronized (tidying) {
      String last = node.host().lastRecordSeen();
      tidied = discardLeftovers() ? last : null;
      for (long id : WriterHost.all(node.library())) {
        attempt(() -> get(id));
      }
    }
  }

  private static void attempt(IoAction action) {
    try {
      action.run();
    } catch (IOException e) {
      DebugLog.ignored("cannot release a forwarded live image", e);
    }
  }

  /** Discards what moves have left on this host. Returns false if some of it is still open. */
  private boolean discardLeftovers() throws IOException {
    Set<Long> gone = new HashSet<>(images.keySet()); // before the records, which must know them
    LiveOrigins origins = node.records().origins();
    origins.images().stream()
        .filter(live -> !origins.isSuperseded(live))
        .forEach(live -> gone.remove(live.id()));
    for (long id : gone) {
      forget(id);
    }
    boolean isDone = true;
    for (LiveRecord live : origins.images()) {
      if (live.isHere() && origins.isRedundant(live) && !node.clients().has(origins.of(live))) {
        forget(live.id());
        isDone &= new Moves(node.library()).discardLeftover(live);
      }
    }
    return isDone;
  }

  private void forget(long id) throws IOException {
    OwnedImage image = images.remove(id);
    if (image != null) {
      image.admission().endSession();
    }
  }

  void close() {
    images.values().forEach(image -> attempt(image.admission()::endSession));
  }
}
