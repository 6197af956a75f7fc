package io.intarsia.formats.image.vdi;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.mapped.ContainerImage;
import java.io.IOException;
import java.util.List;

/** An opened VDI image. */
public final class VdiImage extends ContainerImage {
  public static final String FORMAT = "vdi";

  private final VdiHeader header;

  private VdiImage(ByteSource file, VdiHeader header) {
    super(FORMAT, file, mapped(file, header.diskSize(), new VdiMap(file, header), null), null);
    this.header = header;
  }

  /** Takes ownership of the file on success. Differencing images are not supported. */
  public static VdiImage open(ByteSource file) throws IOException {
    return new VdiImage(file, VdiHeader.parse(file));
  }

  @Override
  public List<String> leftOut() {
    return header.hasDescription() ? List.of("the description of the VDI image") : List.of();
  }
}
