package io.intarsia.command;

import io.intarsia.command.terminal.Argument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Base class of all commands. A command declares its parameters and options as fields, which are
 * registered with picocli in declaration order. Annotations are avoided because reading them makes
 * the JVM generate classes, which adds at least 50 ms to every start.
 */
public abstract class Command implements Callable<Integer> {
  public static final String JSON = "--json";

  private static final String ONE = "1";
  private static final String AT_MOST_ONE = "0..1";

  /** Lets a value begin like a short option, as in {@code --message "-very old"}. */
  private static final IParameterPreprocessor ALLOW_LEADING_DASH =
      (words, command, _, _) -> {
        String value = words.isEmpty() ? "" : words.peek();
        command
            .parser()
            .allowOptionsAsOptionParameters(
                value.startsWith("-") && !value.startsWith("--") && !value.equals("-h"));
        return false;
      };

  private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
  private @Nullable StoreSupport storeSupport;
  private int parameters;
  private boolean offersJson = true;

  /**
   * @param description the paragraphs of the help; the first is a one-line summary
   */
  protected Command(String... description) {
    spec.usageMessage().description(description);
  }

  public final CommandSpec spec() {
    return spec;
  }

  /** Adds examples to the help. Each is a command line, optionally followed by a # comment. */
  protected final void examples(String... lines) {
    List<String> footer = new ArrayList<>(List.of(spec.usageMessage().footer()));
    footer.addAll(List.of(lines));
    spec.usageMessage().footer(footer.toArray(String[]::new));
  }

  /** Sets the arguments in the usage line, where the parameter labels alone would mislead. */
  protected final void synopsis(String arguments) {
    spec.usageMessage().customSynopsis(arguments);
  }

  /** Declares a required parameter. */
  protected final Argument<String> parameter(String label, String... description) {
    return parameter(label, String.class, description);
  }

  /** Declares a required parameter of a type that picocli converts. */
  protected final <T> Argument<T> parameter(String label, Class<T> type, String... description) {
    return scalar(nextParameter(ONE, label, description).type(type));
  }

  /** Declares a required parameter with a custom converter. */
  protected final <T> Argument<T> parameter(
      String label, ITypeConverter<T> converter, String... description) {
    return scalar(nextParameter(ONE, label, description).converters(converter));
  }

  /** Declares an optional parameter. */
  protected final Argument<String> optionalParameter(String label, String... description) {
    return scalar(nextParameter(AT_MOST_ONE, label, description).type(String.class));
  }

  /** Declares an optional parameter of a type that picocli converts. */
  protected final <T> Argument<T> optionalParameter(
      String label, Class<T> type, String... description) {
    return scalar(nextParameter(AT_MOST_ONE, label, description).type(type));
  }

  /** Declares an optional parameter with candidates for shell completion. */
  protected final Argument<String> optionalParameter(
      String label, List<String> candidates, String... description) {
    return scalar(
        nextParameter(AT_MOST_ONE, label, description)
            .type(String.class)
            .completionCandidates(candidates));
  }

  /** Declares an optional parameter with a custom converter. */
  protected final <T> Argument<T> optionalParameter(
      String label, ITypeConverter<T> converter, String... description) {
    return scalar(nextParameter(AT_MOST_ONE, label, description).converters(converter));
  }

  /** Declares a list of zero or more parameters. */
  protected final <T> Argument<List<T>> parameters(
      String label, ITypeConverter<T> converter, String... description) {
    return variadic(nextParameter("0..*", label, description).converters(converter));
  }

  /** Declares a list of all remaining parameters, which may be empty. */
  protected final Argument<List<String>> optionalParameters(String label, String... description) {
    return variadic(nextParameter("0..*", label, description).auxiliaryTypes(String.class));
  }

  /** Declares a list of all remaining parameters; at least one is required. */
  protected final Argument<List<String>> furtherParameters(String label, String... description) {
    return variadic(
        nextParameter("1..*", label, description).required(true).auxiliaryTypes(String.class));
  }

  private PositionalParamSpec.Builder nextParameter(
      String arity, String label, String... description) {
    return PositionalParamSpec.builder()
        .index(Integer.toString(parameters++))
        .arity(arity)
        .required(arity.equals(ONE))
        .paramLabel(label)
        .description(description);
  }

  private <T> Argument<T> scalar(PositionalParamSpec.Builder parameter) {
    return new Argument<>(add(parameter), null);
  }

  /** Makes the last declared parameter consume all remaining arguments. */
  private <T> Argument<List<T>> variadic(PositionalParamSpec.Builder parameter) {
    return new Argument<>(add(parameter.index(parameters - 1 + "..*").type(List.class)), List.of());
  }

  /** Declares an option without a value. */
  protected final Argument<Boolean> flag(String name, String... description) {
    return flag(named(name).description(description));
  }

  /** Declares a flag from a custom specification. */
  protected final Argument<Boolean> flag(OptionSpec.Builder option) {
    return new Argument<>(add(option.type(boolean.class)), false);
  }

  /** Declares an option with a string value. */
  protected final Argument<String> option(String name, String label, String... description) {
    return option(name, label, String.class, description);
  }

  /** Declares an option of a type that picocli converts. */
  protected final <T> Argument<T> option(
      String name, String label, Class<T> type, String... description) {
    return option(described(name, label, description).type(type));
  }

  protected final Argument<Path> fileOption(String name, String... description) {
    return option(name, "FILE", Path.class, description);
  }

  protected final Argument<Path> directoryOption(String name, String... description) {
    return option(name, "DIR", Path.class, description);
  }

  /** Declares an option with a custom converter. */
  protected final <T> Argument<T> option(
      String name, String label, ITypeConverter<T> converter, String... description) {
    return option(described(name, label, description).converters(converter));
  }

  /** Declares an option from a custom specification. */
  protected final <T> Argument<T> option(OptionSpec.Builder option) {
    return new Argument<>(add(option), null);
  }

  /** Declares a repeatable option. */
  protected final <T> Argument<List<T>> options(OptionSpec.Builder option) {
    return new Argument<>(add(option.type(List.class)), List.of());
  }

  protected final Argument<List<String>> options(String name, String label, String... description) {
    return options(described(name, label, description).auxiliaryTypes(String.class));
  }

  /**
   * Declares a repeatable option whose value may be omitted. A value needs the equals sign, so that
   * the option never consumes a parameter.
   */
  protected final Argument<List<String>> optionsOr(String fallback, OptionSpec.Builder option) {
    IParameterPreprocessor supplyFallback =
        (words, _, _, info) -> {
          if (" ".equals(info.get("separator"))) {
            words.push(fallback);
          }
          return false;
        };
    option.arity(AT_MOST_ONE).type(List.class).auxiliaryTypes(String.class);
    return new Argument<>(add(option, supplyFallback), List.of());
  }

  /** Starts the specification of an option that takes one value. */
  protected static OptionSpec.Builder described(String name, String label, String... description) {
    return named(name).arity(ONE).type(String.class).paramLabel(label).description(description);
  }

  /** Adds the option's short name, which is the same in all commands. */
  private static OptionSpec.Builder named(String name) {
    String shortName =
        switch (name) {
          case "--all" -> "-a";
          case "--connect" -> "-c";
          case "--dry-run" -> "-n";
          case "--force" -> "-f";
          case "--jobs" -> "-j";
          case "--message" -> "-m";
          case "--output" -> "-o";
          case "--port" -> "-p";
          case "--yes" -> "-y";
          default -> null;
        };
    return shortName == null ? OptionSpec.builder(name) : OptionSpec.builder(shortName, name);
  }

  /** Hides {@code --json} from the help of a command that never prints JSON. */
  protected final void withoutJson() {
    offersJson = false;
  }

  /** Registers this as a subcommand, which inherits the global options. */
  public final void addTo(CommandLine program, String name, StoreSupport stores) {
    storeSupport = stores;
    program.addSubcommand(name, spec.name(name));
    if (!offersJson) {
      OptionSpec json = spec.findOption(JSON);
      spec.remove(json).addOption(OptionSpec.builder(json).hidden(true).build());
    }
  }

  /** The stores that this command was registered with. */
  final StoreSupport storeSupport() {
    return Objects.requireNonNull(storeSupport);
  }

  private ArgSpec add(OptionSpec.Builder option) {
    return add(option, ALLOW_LEADING_DASH);
  }

  private ArgSpec add(OptionSpec.Builder option, IParameterPreprocessor preprocessor) {
    return add(
        option.description(escapePercent(option.description())).preprocessor(preprocessor).build());
  }

  private ArgSpec add(PositionalParamSpec.Builder parameter) {
    return add(parameter.description(escapePercent(parameter.description())).build());
  }

  private ArgSpec add(ArgSpec argument) {
    spec.add(argument);
    return argument;
  }

  /** Escapes percent signs, because picocli treats descriptions as format strings. */
  private static String[] escapePercent(String... texts) {
    String[] formats = new String[texts.length];
    for (int i = 0; i < texts.length; i++) {
      formats[i] = texts[i].replace("%", "%%");
    }
    return formats;
  }
}
