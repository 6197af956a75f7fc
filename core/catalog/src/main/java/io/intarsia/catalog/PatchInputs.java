package io.intarsia.catalog;

/**
 * What an attempt of {@code patch} applies to the default version. Where {@code --run} or {@code
 * --security} is in effect, both values are digests that also cover those options.
 *
 * @param attempt the attempt's ID, which is unique in its image
 * @param source the ID of the new base or download; empty if there is none
 * @param changes a digest of the package manager's plan; empty if there is none
 * @param options a digest of the options that decide on the result; empty for the defaults
 */
public record PatchInputs(String attempt, String source, String changes, String options) {
  public PatchInputs {
    if (!attempt.matches("[0-9a-f]{16}")
        || !(source + changes + options).matches("[0-9a-f]{0,1024}")) {
      throw new IllegalArgumentException("the inputs of an attempt are malformed");
    }
  }
}
