package io.intarsia.catalog;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code patch} that are saved with an image; see docs/internals/formats/record.md.
 *
 * @param options at most one of each kind, sorted by kind
 * @param parent the ID of the image to inherit from; null for the parent of its first version
 * @param runSource with {@code runUser}, the trust of whoever chose the command of {@code --run}
 * @param isReceived whether they are a copy of those in another store
 * @param saved when a user last changed them, in whichever store
 */
public record SavedOptions(
    List<PatchOption> options,
    @Nullable Long parent,
    String runSource,
    String runUser,
    boolean isReceived,
    Instant saved) {
  public SavedOptions {
    options = options.stream().sorted(Comparator.comparing(PatchOption::kind)).toList();
    options.forEach(PatchOption::requireSavable);
    if (options.stream().map(PatchOption::kind).distinct().count() < options.size()) {
      throw new IllegalArgumentException("an option is given twice");
    }
    saved = CatalogLimits.requireTime(saved);
  }

  public byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeShort(options.size());
      for (PatchOption option : options) {
        out.writeUTF(option.kind().name());
        out.writeShort(option.values().size());
        for (String value : option.values()) {
          byte[] text = value.getBytes(StandardCharsets.UTF_8);
          out.writeInt(text.length);
          out.write(text);
        }
      }
      out.writeLong(parent == null ? 0 : parent);
      out.writeUTF(runSource);
      out.writeUTF(runUser);
      out.writeBoolean(isReceived);
      out.writeLong(saved.toEpochMilli());
    } catch (IOException e) {
      throw new IllegalArgumentException("a name in the saved options is too long", e);
    }
    return bytes.toByteArray();
  }

  /** Throws {@link IllegalArgumentException} if the data is not valid. */
  public static SavedOptions decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      List<PatchOption> options = new ArrayList<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        PatchOption.Kind kind = PatchOption.Kind.valueOf(in.readUTF());
        List<String> values = new ArrayList<>();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
          values.add(new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8));
        }
        options.add(new PatchOption(kind, values));
      }
      long parent = in.readLong();
      SavedOptions saved =
          new SavedOptions(
              options,
              parent == 0 ? null : parent,
              in.readUTF(),
              in.readUTF(),
              in.readBoolean(),
              Instant.ofEpochMilli(in.readLong()));
      if (in.read() >= 0) {
        throw new IllegalArgumentException("the saved options have trailing data");
      }
      return saved;
    } catch (IOException e) {
      throw new IllegalArgumentException("the saved options are malformed", e);
    }
  }
}
