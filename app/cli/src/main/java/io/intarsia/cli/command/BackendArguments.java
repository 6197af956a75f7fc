package io.intarsia.cli.command;

import io.intarsia.boot.network.AllowedAddress;
import io.intarsia.boot.network.NetworkAccess;
import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveImages;
import io.intarsia.maintain.backend.BackendKind;
import io.intarsia.maintain.backend.BackendOptions;
import io.intarsia.maintain.bind.Bind;
import io.intarsia.maintain.bind.BindSource;
import io.intarsia.maintain.system.Systems;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** The options of the commands that open an image's system. */
public final class BackendArguments {
  private BackendArguments() {}

  /** {@code --backend}, for a {@link BackendKind}. */
  public static OptionSpec.Builder backend() {
    return OptionSpec.builder("--backend")
        .arity("1")
        .paramLabel("vm|host")
        .description(
            "Open the image in a small VM, or with the host's kernel, which requires root and a trusted"
                + " version. Default: vm, unless KVM is unusable and host is permitted.")
        .type(BackendKind.class)
        .converters(BackendArguments::kind);
  }

  private static BackendKind kind(String text) {
    return switch (text) {
      case "vm" -> BackendKind.VM;
      case "host" -> BackendKind.HOST;
      default ->
          throw new TypeConversionException("invalid --backend '" + text + "': use vm or host");
    };
  }

  /** {@code --keep-host-keys}, a flag. */
  public static OptionSpec.Builder keepHostKeys() {
    return OptionSpec.builder("--keep-host-keys")
        .description(
            "Keep new SSH host keys, which all clones will then share. By default they are removed, and each"
                + " VM generates its own.");
  }

  /** {@code --env}, for a list of strings. */
  public static OptionSpec.Builder variables() {
    return OptionSpec.builder("--env")
        .arity("1")
        .paramLabel("NAME[=VALUE]")
        .description(
            "Give the image's programs this variable; without VALUE, with its value on this host. They"
                + " inherit only the proxy settings. Repeatable.")
        .auxiliaryTypes(String.class)
        .converters(BackendArguments::variable);
  }

  private static String variable(String text) {
    if (!text.matches("(?s)[A-Za-z_]\\w*(=.*)?")) {
      throw new TypeConversionException("--env takes NAME or NAME=VALUE, as in --env LANG=C.UTF-8");
    }
    return text;
  }

  /** {@code --bind}, for a list of strings. */
  static OptionSpec.Builder binds() {
    return OptionSpec.builder("--bind")
        .arity("1")
        .paramLabel("FILE:PATH")
        .description(
            "Let the programs of the named images read this host's file or directory FILE at PATH, for"
                + " example for a repository's password. It is not stored. Repeatable.")
        .auxiliaryTypes(String.class)
        .converters(BackendArguments::bind);
  }

  private static String bind(String text) {
    if (!Bind.isValid(text)) {
      throw new TypeConversionException(
          "--bind takes FILE:PATH with an absolute PATH, as in auth.conf:/etc/apt/auth.conf");
    }
    return text;
  }

  /** {@code --allow-address}, for a list of {@link AllowedAddress}. */
  public static OptionSpec.Builder addresses() {
    return AllowAddressOption.spec("They find it at the same address.");
  }

  /** The directory for packages and their lists. */
  public static Path temporary(Intarsia program) {
    return Path.of(program.streams().environment().getOrDefault("TMPDIR", "/var/tmp"));
  }

  /** Opens systems as these options say. */
  public static Systems systems(
      Intarsia program,
      LibraryServices library,
      LiveImages images,
      @Nullable BackendKind kind,
      List<String> variables,
      List<AllowedAddress> addresses,
      BindSource binds) {
    Map<String, String> host = program.streams().environment();
    Map<String, String> named = new HashMap<>();
    for (String variable : variables) {
      String[] parts = variable.split("=", 2);
      String value = parts.length == 2 ? parts[1] : host.get(variable);
      if (value != null) {
        named.put(parts[0], value);
      }
    }
    Set<String> told = ConcurrentHashMap.newKeySet();
    return new Systems(
        library,
        images,
        new BackendOptions(
            kind,
            NetworkAccess.of(addresses),
            named,
            binds,
            temporary(program),
            choice -> {
              if (told.add(choice)) {
                program.hint(choice);
              }
            },
            program::note));
  }
}
