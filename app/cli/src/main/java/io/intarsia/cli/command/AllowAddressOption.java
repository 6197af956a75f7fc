package io.intarsia.cli.command;

import io.intarsia.boot.network.AllowedAddress;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --allow-address} of the commands that run an image's programs. */
public final class AllowAddressOption {
  private AllowAddressOption() {}

  /** For a list of {@link AllowedAddress}. {@code remark} says where the programs find them. */
  public static OptionSpec.Builder spec(String remark) {
    return OptionSpec.builder("--allow-address")
        .arity("1")
        .paramLabel("HOST:PORT")
        .description(
            "Let the image's programs connect to this TCP port on a loopback or link-local address. "
                + remark
                + " Repeatable.")
        .auxiliaryTypes(AllowedAddress.class)
        .converters(AllowAddressOption::parse);
  }

  private static AllowedAddress parse(String text) {
    try {
      return AllowedAddress.parse(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(
          "invalid --allow-address '" + text + "': " + e.getMessage());
    }
  }
}
