package io.intarsia.server.live;

import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveState;
import io.intarsia.live.LiveStates;
import io.intarsia.server.page.Address;
import io.intarsia.server.page.Visit;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A live image as pages show it. */
public record ShownLive(LiveState state) {
  /** The one that the address names. */
  static ShownLive of(Visit visit) throws IOException {
    return new ShownLive(new LiveStates(visit.library()).find(visit.part("live")));
  }

  public LiveRecord record() {
    return state.record();
  }

  public LiveImage image() {
    return state.image();
  }

  public String name() {
    return record().name();
  }

  /** Its page. */
  public Address address() {
    return Address.of("live", name());
  }

  /** The version that it stands on; null if it has none, or the user may not read that. */
  public LiveRecord.@Nullable Base readableBase() {
    LiveRecord.Base base = record().base();
    return base == null || base.image().equals("?") ? null : base;
  }

  /** The same in a sentence, for one that stands on a version. */
  public String baseName() {
    LiveRecord.Base base = readableBase();
    return base == null ? "a version that you cannot access" : base.name();
  }

  /** Whether the host of this server has what was written to it. */
  public boolean isHere() {
    return record().isHere();
  }

  public boolean isOpen() {
    return image().usedBy() != null;
  }

  /** The list of all live images on its host; null where no other host has the store. */
  public @Nullable Address neighbours() {
    LiveRecord.Home home = record().home();
    return home == null ? null : Address.of("live").with("host", home.id());
  }

  /** Whether to offer that it is discarded. {@code LiveImages} decides. */
  public boolean offersDiscard() {
    return !isOpen() && (isHere() || image().gone());
  }

  /** Whether to offer that it is taken over. {@code LiveImages} decides. */
  public boolean offersTakeOver() {
    return !isOpen() && !isHere() && record().base() != null;
  }
}
