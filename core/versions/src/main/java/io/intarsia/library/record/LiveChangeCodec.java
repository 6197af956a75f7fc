package io.intarsia.library.record;

import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveRebased;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveHost;
import io.intarsia.library.manifest.Texts;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import org.jspecify.annotations.Nullable;

/** Encodes the fields of records about live images. */
final class LiveChangeCodec {
  /** The key length of AES-XTS-256. */
  private static final int KEY_BYTES = 64;

  private LiveChangeCodec() {}

  static void write(BodyWriter body, LiveCreated created) {
    Texts.write(body, created.name());
    Texts.write(body, created.owner());
    body.varint(created.created().toEpochMilli()).varint(created.virtualBytes());
    LiveBase base = created.base();
    body.u8(base == null ? 0 : 1);
    if (base != null) {
      write(body, base);
    }
    writeKey(body, created.key());
    if (created.host() != null) {
      write(body, created.host());
    }
  }

  static LiveCreated readCreated(BodyReader body, boolean hasHost, boolean isLocal)
      throws InvalidObjectException {
    String name = Texts.read(body);
    String owner = Texts.read(body);
    var time = VersionRecordCodec.readTime(body);
    long size = body.varint(Long.MAX_VALUE);
    @Nullable LiveBase base = body.u8() == 0 ? null : readBase(body);
    byte[] key = readKey(body);
    return new LiveCreated(
        name, owner, time, size, key, base, hasHost ? readHost(body) : null, isLocal);
  }

  static void write(BodyWriter body, LiveTakenOver taken) {
    Texts.write(body.varint(taken.id()), taken.keptAs());
    writeKey(body, taken.key());
    write(body, taken.host());
  }

  static LiveTakenOver readTakenOver(BodyReader body) throws InvalidObjectException {
    return new LiveTakenOver(
        body.varint(Long.MAX_VALUE), Texts.read(body), readKey(body), readHost(body));
  }

  private static void writeKey(BodyWriter body, byte[] key) {
    body.u8(key.length == 0 ? 0 : 1).raw(key, 0, key.length);
  }

  private static byte[] readKey(BodyReader body) throws InvalidObjectException {
    return body.u8() == 0 ? new byte[0] : body.raw(KEY_BYTES);
  }

  private static void write(BodyWriter body, LiveHost host) {
    Texts.write(body, host.id());
    Texts.write(body, host.name());
  }

  private static LiveHost readHost(BodyReader body) throws InvalidObjectException {
    return new LiveHost(Texts.read(body), Texts.read(body));
  }

  static void write(BodyWriter body, LiveRebased rebased) {
    write(body.varint(rebased.id()), rebased.base());
    body.varint(rebased.firstLayer());
  }

  static LiveRebased readRebased(BodyReader body) throws InvalidObjectException {
    return new LiveRebased(
        body.varint(Long.MAX_VALUE), readBase(body), body.varint(Integer.MAX_VALUE));
  }

  private static void write(BodyWriter body, LiveBase base) {
    VersionRecordCodec.writeId(body, base.version());
    body.raw(base.manifest(), 0, Fingerprint.LENGTH).varint(base.disk());
  }

  private static LiveBase readBase(BodyReader body) throws InvalidObjectException {
    return new LiveBase(
        VersionRecordCodec.readId(body),
        body.raw(Fingerprint.LENGTH),
        body.varintInt(Integer.MAX_VALUE));
  }
}
