package io.intarsia.library.record;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.SavedOptions;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.manifest.Texts;
import io.intarsia.store.RecordLog;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes version records as specified in docs/internals/formats/record.md. */
public final class VersionRecordCodec {
  /** Precedes the kind in a record that names its author. */
  private static final int AUTHORED = 0;

  /** First byte: the version has its image file. */
  private static final int KEPT_FILE_PREFIX = 16;

  /** First byte: the record says which host has a live image. */
  private static final int HOST_PREFIX = 17;

  /** First byte: the record undeletes a version. */
  private static final int UNDELETE_PREFIX = 20;

  /** First byte: the record protects or unprotects a version. */
  private static final int PROTECTION_PREFIX = 22;

  /** First byte: the record stands in for a lost one, or accepts such losses. */
  private static final int LOSS_PREFIX = 24;

  /** First byte: the record has statuses of versions, or an automatic pin. */
  private static final int STATUS_PREFIX = 27;

  /** First byte: the record groups or resizes live images. */
  private static final int GROUP_PREFIX = 30;

  /** First byte: a version's trust follows, and then a payload of an earlier format. */
  private static final int TRUST_PREFIX = 33;

  /** First byte: a payload of an earlier format follows, with a state or the data of an attempt. */
  private static final int ATTEMPT_PREFIX = 34;

  /** First byte: the record creates a live image with local durability. */
  private static final int DURABILITY_PREFIX = 36;

  /** First byte: tagged fields follow, and then a payload of an earlier format. */
  private static final int TAGGED_PREFIX = 39;

  private static final int ADDED = 1;
  private static final int REPLACED = 2;
  private static final int REMOVED = 3;
  private static final int RENAMED = 4;
  private static final int DEFAULT_SET = 5;
  private static final int LOCKED = 6;
  private static final int LIVE_CREATED = 7;
  private static final int LIVE_REBASED = 8;
  private static final int LIVE_DISCARDED = 9;
  private static final int ADDED_WITH_ACCESS = 10;
  private static final int ACCESS_CHANGED = 11;
  private static final int OWNER_CHANGED = 12;
  private static final int DESCRIBED = 13;
  private static final int LABELED = 14;
  private static final int LOCKED_BY = 15;
  private static final int LIVE_CREATED_ON_HOST = 18;
  private static final int LIVE_TAKEN_OVER = 19;
  private static final int UNDELETED = 21;
  private static final int PROTECTED = 23;
  private static final int LOST = 25;
  private static final int LOSS_ACCEPTED = 26;
  private static final int STATUS_CHANGED = 28;
  private static final int DEFAULT_SET_WITH_STATUS = 29;
  private static final int LIVE_GROUPED = 31;
  private static final int LIVE_RESIZED = 32;
  private static final int ATTEMPT_RECORDED = 35;
  private static final int LIVE_CREATED_LOCAL = 37;
  private static final int OPTIONS_SAVED = 38;
  private static final int MAX_FILE_SYSTEMS = 1 << 16;

  /** Bounds the record's size; further ranges count only towards the total. */
  private static final int MAX_DROPPED = 1000;

  private static final long MAX_MILLIS = Instant.parse("9999-12-31T23:59:59.999Z").toEpochMilli();

  private VersionRecordCodec() {}

  public static byte[] encode(VersionRecord entry) {
    BodyWriter body = new BodyWriter();
    if (!entry.fields().isEmpty()) {
      body.u8(TAGGED_PREFIX).bytes(entry.fields().json().getBytes(StandardCharsets.UTF_8));
    }
    if (StatusChangeCodec.needsAttemptFormat(entry.change())) {
      body.u8(ATTEMPT_PREFIX);
    }
    VersionTrust trust = entry.trust();
    if (trust != null) {
      Texts.write(body.u8(TRUST_PREFIX), trust.source().name());
      Texts.write(body, trust.user());
    }
    if (entry.keepsFile()) {
      body.u8(KEPT_FILE_PREFIX);
    } else if (entry.change() instanceof CatalogChange.LiveCreated created && created.isLocal()) {
      body.u8(DURABILITY_PREFIX);
    } else if (namesHost(entry.change())) {
      body.u8(HOST_PREFIX);
    } else if (entry.change() instanceof CatalogChange.VersionUndeleted) {
      body.u8(UNDELETE_PREFIX);
    } else if (entry.change() instanceof CatalogChange.VersionProtected) {
      body.u8(PROTECTION_PREFIX);
    } else if (entry.change() instanceof CatalogChange.RecordLost
        || entry.change() instanceof CatalogChange.LossAccepted) {
      body.u8(LOSS_PREFIX);
    } else if (StatusChangeCodec.isNeededFor(entry.change())) {
      body.u8(STATUS_PREFIX);
    } else if (entry.change() instanceof CatalogChange.LiveGrouped
        || entry.change() instanceof CatalogChange.LiveResized) {
      body.u8(GROUP_PREFIX);
    }
    RecordAuthor author = entry.author();
    if (author != null) {
      Texts.write(body.u8(AUTHORED), author.name());
      body.varint(author.at().toEpochMilli());
    }
    switch (entry.change()) {
      case CatalogChange.VersionAdded added -> {
        boolean hasAccess = !added.access().isEmpty();
        writeAdded(body.u8(hasAccess ? ADDED_WITH_ACCESS : ADDED), added);
        if (hasAccess) {
          DetailChangeCodec.writeGrants(body, added.access());
        }
        if (added.hasStatus()) {
          StatusChangeCodec.write(body, added.status());
        }
      }
      case CatalogChange.VersionReplaced replaced -> {
        writeId(body.u8(REPLACED), replaced.id());
        body.raw(replaced.manifest(), 0, Fingerprint.LENGTH);
        writeSizes(body, replaced.sizes());
        writeFileSystems(body, replaced.fileSystems());
      }
      case CatalogChange.VersionRemoved removed -> {
        writeId(body.u8(REMOVED), removed.id());
        body.varint(removed.at().toEpochMilli());
      }
      case CatalogChange.VersionUndeleted undeleted -> writeId(body.u8(UNDELETED), undeleted.id());
      case CatalogChange.VersionProtected changed -> {
        writeId(body.u8(PROTECTED), changed.id());
        body.u8(changed.isProtected() ? 1 : 0);
      }
      case CatalogChange.ImageRenamed renamed -> {
        body.u8(RENAMED).varint(renamed.imageId());
        Texts.write(body, renamed.newName());
      }
      case CatalogChange.StatusChanged changed ->
          StatusChangeCodec.write(body.u8(STATUS_CHANGED), changed.statuses());
      case CatalogChange.DefaultSet set when StatusChangeCodec.isNeededFor(set) ->
          StatusChangeCodec.write(body.u8(DEFAULT_SET_WITH_STATUS), set);
      case CatalogChange.DefaultSet set ->
          body.u8(DEFAULT_SET)
              .varint(set.imageId())
              .varint(set.number() == null ? 0 : set.number());
      case CatalogChange.ImageLocked locked -> {
        ImageLock lock = locked.lock();
        if (lock == null) {
          body.u8(LOCKED).varint(locked.imageId()).u8(locked.locked() ? 1 : 0);
        } else {
          DetailChangeCodec.write(body.u8(LOCKED_BY), locked.imageId(), lock);
        }
      }
      case CatalogChange.LiveCreated created when created.isLocal() ->
          LiveChangeCodec.write(body.u8(LIVE_CREATED_LOCAL), created);
      case CatalogChange.LiveCreated created ->
          LiveChangeCodec.write(
              body.u8(created.host() == null ? LIVE_CREATED : LIVE_CREATED_ON_HOST), created);
      case CatalogChange.LiveTakenOver taken ->
          LiveChangeCodec.write(body.u8(LIVE_TAKEN_OVER), taken);
      case CatalogChange.LiveRebased rebased ->
          LiveChangeCodec.write(body.u8(LIVE_REBASED), rebased);
      case CatalogChange.LiveGrouped grouped -> {
        body.u8(LIVE_GROUPED).varint(grouped.ids().size());
        grouped.ids().forEach(body::varint);
      }
      case CatalogChange.LiveResized resized ->
          body.u8(LIVE_RESIZED).varint(resized.id()).varint(resized.virtualBytes());
      case CatalogChange.LiveDiscarded discarded -> body.u8(LIVE_DISCARDED).varint(discarded.id());
      case CatalogChange.AccessChanged changed ->
          DetailChangeCodec.writeGrants(
              body.u8(ACCESS_CHANGED).varint(changed.imageId()), changed.grants());
      case CatalogChange.OwnerChanged changed ->
          Texts.write(body.u8(OWNER_CHANGED).varint(changed.imageId()), changed.owner());
      case CatalogChange.ImageDescribed described ->
          Texts.writeOptional(
              body.u8(DESCRIBED).varint(described.imageId()), described.description());
      case CatalogChange.ImageLabeled labeled -> DetailChangeCodec.write(body.u8(LABELED), labeled);
      case CatalogChange.AttemptRecorded recorded ->
          StatusChangeCodec.write(body.u8(ATTEMPT_RECORDED), recorded);
      case CatalogChange.OptionsSaved saved ->
          body.u8(OPTIONS_SAVED).varint(saved.imageId()).bytes(saved.options().encode());
      case CatalogChange.RecordLost _ -> body.u8(LOST);
      case CatalogChange.LossAccepted accepted -> {
        body.u8(LOSS_ACCEPTED).varint(accepted.records().size());
        accepted.records().forEach(body::varint);
      }
    }
    Texts.writeList(body, entry.leftOut());
    Texts.writeList(body, entry.notes());
    body.varint(entry.droppedBytes());
    writeDropped(body, entry.dropped());
    return body.toByteArray();
  }

  private static boolean namesHost(CatalogChange change) {
    return change instanceof CatalogChange.LiveTakenOver
        || (change instanceof CatalogChange.LiveCreated created && created.host() != null);
  }

  /** The format version for a payload: the oldest that supports its kind. */
  public static int version(byte[] payload) {
    int first = payload.length == 0 ? ADDED : payload[0];
    return switch (first) {
      case TAGGED_PREFIX -> RecordLog.TAGGED_VERSION;
      case DURABILITY_PREFIX -> RecordLog.JOURNAL_VERSION;
      case ATTEMPT_PREFIX -> RecordLog.ATTEMPT_VERSION;
      case TRUST_PREFIX -> RecordLog.TRUST_VERSION;
      case GROUP_PREFIX -> RecordLog.GROUP_VERSION;
      case STATUS_PREFIX -> RecordLog.STATUS_VERSION;
      case LOSS_PREFIX -> RecordLog.LOSS_VERSION;
      case PROTECTION_PREFIX -> RecordLog.PROTECT_VERSION;
      case UNDELETE_PREFIX -> RecordLog.UNDELETE_VERSION;
      case HOST_PREFIX -> RecordLog.HOST_VERSION;
      case KEPT_FILE_PREFIX -> RecordLog.FILE_VERSION;
      case LIVE_CREATED, LIVE_REBASED, LIVE_DISCARDED -> RecordLog.LIVE_VERSION;
      default ->
          first == AUTHORED || first > LIVE_DISCARDED
              ? RecordLog.AUTHORED_VERSION
              : RecordLog.VERSION;
    };
  }

  /**
   * @throws InvalidObjectException if the data is not a valid record
   * @throws io.intarsia.store.error.TooNewException if it has an unknown required field
   */
  public static VersionRecord decode(byte[] bytes) throws StoreException {
    try {
      BodyReader body = new BodyReader(bytes);
      int prefix = body.u8();
      TaggedFields fields = TaggedFields.NONE;
      if (prefix == TAGGED_PREFIX) {
        fields =
            new TaggedFields(
                new String(body.bytes(TaggedFields.MAX_BYTES), StandardCharsets.UTF_8));
        fields.requireKnown(); // first, since such a field may change how the rest is read
        prefix = body.u8();
      }
      boolean hasStatus = prefix == ATTEMPT_PREFIX;
      prefix = hasStatus ? body.u8() : prefix;
      VersionTrust trust = null;
      if (prefix == TRUST_PREFIX) {
        trust = new VersionTrust(VersionTrust.Source.valueOf(Texts.read(body)), Texts.read(body));
        prefix = body.u8();
      }
      boolean keepsFile = prefix == KEPT_FILE_PREFIX;
      boolean hasPrefix =
          keepsFile
              || prefix == HOST_PREFIX
              || prefix == UNDELETE_PREFIX
              || prefix == PROTECTION_PREFIX
              || prefix == LOSS_PREFIX
              || prefix == STATUS_PREFIX
              || prefix == GROUP_PREFIX
              || prefix == DURABILITY_PREFIX;
      int first = hasPrefix ? body.u8() : prefix;
      RecordAuthor author =
          first == AUTHORED ? new RecordAuthor(Texts.read(body), readTime(body)) : null;
      int kind = author == null ? first : body.u8();
      CatalogChange change =
          switch (kind) {
            case ADDED, ADDED_WITH_ACCESS -> {
              CatalogChange.VersionAdded added = readAdded(body, kind == ADDED_WITH_ACCESS);
              yield hasStatus ? added.withStatus(StatusChangeCodec.readStatus(body)) : added;
            }
            case ATTEMPT_RECORDED -> StatusChangeCodec.readAttempt(body);
            case OPTIONS_SAVED ->
                new CatalogChange.OptionsSaved(
                    body.varint(Long.MAX_VALUE),
                    SavedOptions.decode(body.bytes(RecordLog.MAX_PAYLOAD)));
            case REPLACED ->
                new CatalogChange.VersionReplaced(
                    readId(body),
                    body.raw(Fingerprint.LENGTH),
                    readSizes(body),
                    readFileSystems(body));
            case REMOVED -> new CatalogChange.VersionRemoved(readId(body), readTime(body));
            case UNDELETED -> new CatalogChange.VersionUndeleted(readId(body));
            case PROTECTED -> new CatalogChange.VersionProtected(readId(body), body.u8() != 0);
            case RENAMED ->
                new CatalogChange.ImageRenamed(body.varint(Long.MAX_VALUE), Texts.read(body));
            case DEFAULT_SET -> {
              long image = body.varint(Long.MAX_VALUE);
              long number = body.varint(Long.MAX_VALUE);
              yield CatalogChange.DefaultSet.of(image, number == 0 ? null : number);
            }
            case DEFAULT_SET_WITH_STATUS -> StatusChangeCodec.readDefault(body);
            case STATUS_CHANGED ->
                new CatalogChange.StatusChanged(StatusChangeCodec.readStatuses(body));
            case LOCKED ->
                new CatalogChange.ImageLocked(body.varint(Long.MAX_VALUE), body.u8() != 0, null);
            case LIVE_CREATED -> LiveChangeCodec.readCreated(body, false, false);
            case LIVE_CREATED_ON_HOST -> LiveChangeCodec.readCreated(body, true, false);
            case LIVE_CREATED_LOCAL -> LiveChangeCodec.readCreated(body, true, true);
            case LIVE_TAKEN_OVER -> LiveChangeCodec.readTakenOver(body);
            case LIVE_REBASED -> LiveChangeCodec.readRebased(body);
            case LIVE_GROUPED ->
                new CatalogChange.LiveGrouped(
                    body.list(RecordLog.MAX_PAYLOAD, 1, () -> body.varint(Long.MAX_VALUE)));
            case LIVE_RESIZED ->
                new CatalogChange.LiveResized(
                    body.varint(Long.MAX_VALUE), body.varint(Long.MAX_VALUE));
            case LIVE_DISCARDED -> new CatalogChange.LiveDiscarded(body.varint(Long.MAX_VALUE));
            case ACCESS_CHANGED ->
                new CatalogChange.AccessChanged(
                    body.varint(Long.MAX_VALUE), DetailChangeCodec.readGrants(body));
            case OWNER_CHANGED ->
                new CatalogChange.OwnerChanged(body.varint(Long.MAX_VALUE), Texts.read(body));
            case DESCRIBED ->
                new CatalogChange.ImageDescribed(
                    body.varint(Long.MAX_VALUE), Texts.readOptional(body));
            case LABELED -> DetailChangeCodec.readLabeled(body);
            case LOCKED_BY -> DetailChangeCodec.readHeldLock(body);
            case LOST -> new CatalogChange.RecordLost();
            case LOSS_ACCEPTED ->
                new CatalogChange.LossAccepted(
                    body.list(RecordLog.MAX_PAYLOAD, 1, () -> body.varint(Long.MAX_VALUE)));
            default -> throw new InvalidObjectException("unknown record type " + kind);
          };
      VersionRecord entry =
          new VersionRecord(
              change,
              Texts.readList(body),
              Texts.readList(body),
              body.varint(Long.MAX_VALUE),
              readDropped(body),
              author,
              keepsFile,
              trust,
              fields);
      body.end();
      return entry;
    } catch (IllegalArgumentException e) {
      throw new InvalidObjectException("invalid record: " + e.getMessage());
    }
  }

  private static void writeDropped(BodyWriter body, List<Dropped> dropped) {
    int count = Math.min(dropped.size(), MAX_DROPPED);
    body.varint(count);
    for (Dropped each : dropped.subList(0, count)) {
      Texts.write(body, each.what());
      Texts.write(body, each.where());
      body.varint(each.bytes());
    }
  }

  private static List<Dropped> readDropped(BodyReader body) throws InvalidObjectException {
    return body.list(
        MAX_DROPPED,
        3,
        () -> new Dropped(Texts.read(body), Texts.read(body), body.varint(Long.MAX_VALUE)));
  }

  private static void writeAdded(BodyWriter body, CatalogChange.VersionAdded added) {
    writeId(body, added.id());
    Texts.write(body, added.imageName());
    Texts.write(body, added.owner());
    body.raw(added.manifest(), 0, Fingerprint.LENGTH).varint(added.created().toEpochMilli());
    Texts.writeOptional(body, added.message());
    VersionId from = added.derivedFrom();
    body.u8(from == null ? 0 : 1);
    if (from != null) {
      writeId(body, from);
    }
    writeSizes(body, added.sizes());
    Texts.write(body, added.sourceFormat());
    writeFileSystems(body, added.fileSystems());
  }

  private static CatalogChange.VersionAdded readAdded(BodyReader body, boolean hasAccess)
      throws InvalidObjectException {
    return new CatalogChange.VersionAdded(
        readId(body),
        Texts.read(body),
        Texts.read(body),
        body.raw(Fingerprint.LENGTH),
        readTime(body),
        Texts.readOptional(body),
        readOptionalId(body),
        readSizes(body),
        Texts.read(body),
        readFileSystems(body),
        hasAccess ? DetailChangeCodec.readGrants(body) : List.of());
  }

  static void writeId(BodyWriter body, VersionId id) {
    body.varint(id.imageId()).varint(id.number());
  }

  static VersionId readId(BodyReader body) throws InvalidObjectException {
    return new VersionId(body.varint(Long.MAX_VALUE), body.varint(Long.MAX_VALUE));
  }

  private static @Nullable VersionId readOptionalId(BodyReader body) throws InvalidObjectException {
    return body.u8() == 0 ? null : readId(body);
  }

  static Instant readTime(BodyReader body) throws InvalidObjectException {
    return Instant.ofEpochMilli(body.varint(MAX_MILLIS));
  }

  private static void writeSizes(BodyWriter body, VersionSizes sizes) {
    body.varint(sizes.virtualBytes()).varint(sizes.dataBytes());
    body.varint(sizes.newFileBytes()).varint(sizes.newSkeletonBytes());
    body.varint(sizes.metadataBytes()).varint(sizes.storedBytes());
  }

  private static VersionSizes readSizes(BodyReader body) throws InvalidObjectException {
    return new VersionSizes(
        body.varint(Long.MAX_VALUE),
        body.varint(Long.MAX_VALUE),
        body.varint(Long.MAX_VALUE),
        body.varint(Long.MAX_VALUE),
        body.varint(Long.MAX_VALUE),
        body.varint(Long.MAX_VALUE));
  }

  private static void writeFileSystems(BodyWriter body, List<VersionFileSystem> fileSystems) {
    body.varint(fileSystems.size());
    for (VersionFileSystem fs : fileSystems) {
      body.varint(fs.disk());
      Texts.write(body, fs.partition());
      Texts.write(body, fs.type());
      Texts.writeOptional(body, fs.uuid());
      body.varint(fs.files());
    }
  }

  private static List<VersionFileSystem> readFileSystems(BodyReader body)
      throws InvalidObjectException {
    return body.list(
        MAX_FILE_SYSTEMS,
        5,
        () ->
            new VersionFileSystem(
                body.varintInt(Integer.MAX_VALUE),
                Texts.read(body),
                Texts.read(body),
                Texts.readOptional(body),
                body.varint(Long.MAX_VALUE)));
  }
}
