package io.intarsia.command.report;

import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.store.GcPolicy;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.cache.CacheLimit;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

public enum Setting {
  COMPRESSION_LEVEL("compression.level", "zstd level, 1 to 19", Unit.NUMBER),
  FRAME_SIZE("frame.size", "amount of data compressed as one unit, up to 8MiB", Unit.SIZE),
  FRAME_CHECK("frame.check", "verify compressed data before writing it", Unit.ON_OFF),
  PACK_SIZE("pack.size", "size of a pack file, up to 1024MiB", Unit.SIZE),
  HEALING("healing", "add 4% parity to packs so that damage can be repaired", Unit.ON_OFF),
  GC_REWRITE_BELOW(
      "gc.rewrite-below", "gc repacks a pack if less than this share is in use", Unit.PERCENT),
  GC_SLACK("gc.slack", "unused data that gc may leave, as a share of the used data", Unit.PERCENT),
  GC_AUTO("gc.auto", "run gc after a removal if this share is unused", Unit.PERCENT_OR_OFF),
  GC_KEEP_DAYS(
      "gc.keep-days", "days that a cluster keeps deleted files, for database backups", Unit.DAYS),
  UNDELETE_DAYS("undelete.days", "days that gc keeps removed versions for 'undelete'", Unit.DAYS),
  ACCESS_DEFAULT("access.default", "permission that all users get on new images", Unit.ACCESS),
  ACCEPT_DECRYPTED(
      "accept.decrypted",
      "store copies of encrypted stores and disks without encryption",
      Unit.ON_OFF),
  READ_CACHE_SIZE(
      "read-cache.size",
      "disk space for the decompressed data of running VMs, or off",
      Unit.CACHE_SIZE);

  private final String key;
  private final String meaning;
  private final Unit unit;

  Setting(String key, String meaning, Unit unit) {
    this.key = key;
    this.meaning = meaning;
    this.unit = unit;
  }

  public static @Nullable Setting of(String key) {
    return Arrays.stream(values())
        .filter(setting -> setting.key.equals(key))
        .findFirst()
        .orElse(null);
  }

  public static List<String> keys() {
    return Arrays.stream(values()).map(setting -> setting.key).toList();
  }

  public String key() {
    return key;
  }

  public String meaning() {
    return meaning;
  }

  /** Bytes, percent, a plain number, or 1 and 0 for on and off. */
  public long value(StoreSettings settings) {
    return switch (this) {
      case COMPRESSION_LEVEL -> settings.options().compressionLevel();
      case FRAME_SIZE -> settings.options().frameSize();
      case FRAME_CHECK -> settings.checksFrames() ? 1 : 0;
      case PACK_SIZE -> settings.options().packSize();
      case HEALING -> settings.heals() ? 1 : 0;
      case GC_REWRITE_BELOW -> settings.gc().rewriteBelow();
      case GC_SLACK -> settings.gc().slack();
      case GC_AUTO -> settings.gc().auto();
      case GC_KEEP_DAYS -> settings.gc().keepDays();
      case UNDELETE_DAYS -> settings.gc().undeleteDays();
      case ACCESS_DEFAULT -> settings.accessOfAll();
      case ACCEPT_DECRYPTED -> settings.acceptsDecrypted() ? 1 : 0;
      case READ_CACHE_SIZE -> settings.readCacheBytes();
    };
  }

  /** Whether the JSON value is a string rather than a number. */
  public boolean isText() {
    return unit == Unit.ACCESS || unit == Unit.CACHE_SIZE;
  }

  /** Formats the value in a form that {@link #parse} accepts. */
  public String text(StoreSettings settings) {
    return unit.text(value(settings));
  }

  /**
   * Parses a value.
   *
   * @throws TypeConversionException if it is not valid for this setting
   */
  public long parse(String text) {
    return unit.parse(text);
  }

  /**
   * Returns the settings with this one changed.
   *
   * @throws IllegalArgumentException if the value is out of range
   */
  public StoreSettings with(StoreSettings settings, long number) {
    StoreOptions options = settings.options();
    GcPolicy gc = settings.gc();
    int clamped = Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE);
    StoreOptions newOptions =
        new StoreOptions(
            options.chunkSize(),
            this == FRAME_SIZE ? clamped : options.frameSize(),
            this == PACK_SIZE ? number : options.packSize(),
            this == COMPRESSION_LEVEL ? clamped : options.compressionLevel());
    GcPolicy newGc =
        new GcPolicy(
            this == GC_REWRITE_BELOW ? clamped : gc.rewriteBelow(),
            this == GC_SLACK ? clamped : gc.slack(),
            this == GC_AUTO ? clamped : gc.auto(),
            this == GC_KEEP_DAYS ? clamped : gc.keepDays(),
            this == UNDELETE_DAYS ? clamped : gc.undeleteDays());
    boolean checksFrames = this == FRAME_CHECK ? number != 0 : settings.checksFrames();
    boolean heals = this == HEALING ? number != 0 : settings.heals();
    int accessOfAll = this == ACCESS_DEFAULT ? clamped : settings.accessOfAll();
    long cacheBytes = this == READ_CACHE_SIZE ? number : settings.readCacheBytes();
    boolean acceptsDecrypted = this == ACCEPT_DECRYPTED ? number != 0 : settings.acceptsDecrypted();
    return new StoreSettings(
        newOptions, newGc, checksFrames, heals, accessOfAll, cacheBytes, acceptsDecrypted);
  }

  private enum Unit {
    NUMBER,
    DAYS,
    SIZE,
    PERCENT,
    ON_OFF,
    ACCESS,
    CACHE_SIZE,
    PERCENT_OR_OFF;

    private static final List<String> ACCESS_NAMES = List.of("none", "read", "write");

    String text(long value) {
      return switch (this) {
        case NUMBER, DAYS -> Long.toString(value);
        case SIZE -> size(value);
        case CACHE_SIZE -> cacheSize(value);
        case PERCENT -> value + "%";
        case ON_OFF -> value == 0 ? "off" : "on";
        case ACCESS -> ACCESS_NAMES.get((int) value);
        case PERCENT_OR_OFF -> value == 0 ? "off" : PERCENT.text(value);
      };
    }

    long parse(String text) {
      return switch (this) {
        case NUMBER -> number(text, text);
        case DAYS -> Durations.parseDays(text);
        case SIZE -> Sizes.parse(text);
        case CACHE_SIZE -> parseCacheSize(text);
        case PERCENT ->
            number(text.endsWith("%") ? text.substring(0, text.length() - 1) : text, text);
        case ON_OFF -> choice(text, List.of("off", "on"), "on or off");
        case ACCESS -> choice(text, ACCESS_NAMES, "none, read or write");
        case PERCENT_OR_OFF -> text.equals("off") ? 0 : PERCENT.parse(text);
      };
    }

    private static String size(long value) {
      boolean mib = value % (1 << 20) == 0;
      boolean kib = value % (1 << 10) == 0;
      return mib ? (value >> 20) + "MiB" : kib ? (value >> 10) + "KiB" : Long.toString(value);
    }

    private static String cacheSize(long value) {
      if (value <= 0) {
        return value == CacheLimit.OFF ? "off" : "auto";
      }
      return value % (1 << 30) == 0 ? (value >> 30) + "GiB" : size(value);
    }

    private static long parseCacheSize(String text) {
      if (text.equals("auto")) {
        return CacheLimit.AUTOMATIC;
      }
      long bytes = text.equals("off") ? 0 : Sizes.parseLong(text);
      return bytes == 0 ? CacheLimit.OFF : bytes;
    }

    private static long choice(String text, List<String> names, String expected) {
      if (!names.contains(text)) {
        throw new TypeConversionException("invalid value '" + text + "': expected " + expected);
      }
      return names.indexOf(text);
    }

    private static long number(String digits, String text) {
      try {
        return Long.parseUnsignedLong(digits);
      } catch (NumberFormatException e) {
        throw new TypeConversionException("invalid value '" + text + "': expected a number");
      }
    }
  }
}
