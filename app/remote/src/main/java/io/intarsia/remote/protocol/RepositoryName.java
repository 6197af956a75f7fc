package io.intarsia.remote.protocol;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * An image's name in the OCI registry. Names that OCI forbids are encoded rather than folded to
 * lower case, so that no image can take over another's repository.
 */
public final class RepositoryName {
  private static final String VALID = "[a-z0-9]+((\\.|__?|-+)[a-z0-9]+)*";
  private static final String HEX = "hex/";

  private RepositoryName() {}

  public static String of(String image) {
    return image.matches(VALID)
        ? image
        : HEX + HexFormat.of().formatHex(image.getBytes(StandardCharsets.UTF_8));
  }

  /** The inverse of {@link #of}. The result is not validated. */
  public static String image(String repository) {
    return repository.matches(HEX + "([0-9a-f]{2}){1,200}")
        ? new String(
            HexFormat.of().parseHex(repository.substring(HEX.length())), StandardCharsets.UTF_8)
        : repository;
  }
}
