package io.intarsia.cli.command.other;

import io.intarsia.backup.libvirt.Virsh;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Computes completions for the last word of a command line. An argument's label determines whether
 * it is a file, an image or a live image, so new commands need no changes here.
 */
final class Completion {
  private static final Pattern FILE = Pattern.compile("\\b(FILE|DIR|PATH|STORE|ANSWER)\\b| -- ");
  private static final Pattern VERSION = Pattern.compile("\\[@V]|^EXPORT$");
  private static final Pattern IMAGE = Pattern.compile("NAME|BASE|OLD");

  private final Map<String, String> environment;
  private final List<String> storeOptions = new ArrayList<>();
  private CommandSpec command;
  private int parameters;
  private Virsh libvirt = Virsh.forDefaultUri();
  private boolean optionsEnded;
  private @Nullable OptionSpec unfinished;
  private String typed;

  /**
   * @param words the command line, starting with the program name
   */
  Completion(CommandSpec program, List<String> words, Map<String, String> environment) {
    this.environment = environment;
    command = program;
    typed = words.getLast();
    for (int i = 1; i < words.size() - 1; i++) {
      read(words.get(i));
    }
    if (isOption(typed) && typed.contains("=")) {
      unfinished = command.optionsMap().get(typed.substring(0, typed.indexOf('=')));
      typed = typed.substring(typed.indexOf('=') + 1);
    }
  }

  private boolean isOption(String word) {
    return unfinished == null && !optionsEnded && word.startsWith("-");
  }

  private void read(String word) {
    if (unfinished != null) {
      if (List.of("--store", "--key-file").contains(unfinished.longestName())) {
        storeOptions.add(unfinished.longestName() + "=" + word);
      }
      if (unfinished.longestName().equals("--connect")) {
        libvirt = new Virsh(word);
      }
      if (unfinished.longestName().equals("--upstream")) {
        parameters++; // it takes the place of FILE
      }
      unfinished = null;
    } else if (isOption(word) && !word.equals("-")) {
      String[] parts = word.split("=", 2);
      OptionSpec option = command.optionsMap().get(parts[0]);
      optionsEnded = word.equals("--");
      unfinished = option != null && option.arity().max() > 0 ? option : null;
      if (unfinished != null && parts.length == 2) {
        read(parts[1]);
      }
    } else {
      CommandLine named = command.subcommands().get(word);
      command = named == null ? command : named.getCommandSpec();
      parameters += named == null ? 1 : 0;
    }
  }

  /** The word being completed, without any {@code --option=} prefix. */
  String typed() {
    return typed;
  }

  /** Whether the shell should offer file names if no candidate matches. */
  boolean takesFiles() {
    ArgSpec word = word();
    return word != null
        && (word.type() == Path.class
            || FILE.matcher(word.paramLabel()).find()
            || (command.name().equals("mount") && word.isPositional())
            || isPath());
  }

  /** All candidates for this position, not yet filtered by prefix. */
  List<String> words() {
    if (isOption(typed)) {
      return command.options().stream()
          .filter(option -> !option.hidden())
          .flatMap(option -> Arrays.stream(option.names()))
          .toList();
    }
    ArgSpec word = word();
    if (word == null) {
      return parameters == 0 ? List.copyOf(command.subcommands().keySet()) : List.of();
    }
    if (word.completionCandidates() == null) {
      return isPath() ? List.of() : names(word);
    }
    List<String> words = new ArrayList<>();
    word.completionCandidates().forEach(words::add);
    return words;
  }

  /** Image names never start with these characters, but paths in a live directory do. */
  private boolean isPath() {
    return typed.matches("[./~].*");
  }

  private @Nullable ArgSpec word() {
    if (unfinished != null || isOption(typed)) {
      return unfinished;
    }
    return command.positionalParameters().stream()
        .filter(parameter -> parameter.index().contains(parameters))
        .findFirst()
        .orElse(null);
  }

  private List<String> names(ArgSpec word) {
    String label = word.paramLabel();
    if (command.name().equals("user") || (command.name().equals("edit") && optionsEnded)) {
      return List.of();
    }
    KnownNames known = new KnownNames(storeOptions, environment);
    String suffix = label.endsWith("]/path") ? ":/" : "";
    if (label.equals("VM[:DISK]") || (label.equals("VM") && word.isPositional())) {
      return known.vms(libvirt);
    }
    if (label.startsWith("LIVE")) {
      return known.liveImages().stream().map(name -> name + suffix).toList();
    }
    if (typed.contains(":/") && (label.contains("/path") || command.name().equals("extract"))) {
      return known.paths(typed.substring(0, typed.lastIndexOf('/') + 1));
    }
    if ((label.equals("EXPORT") || command.name().equals("run")) && typed.startsWith("live/")) {
      return known.liveImages().stream().map(name -> "live/" + name).toList();
    }
    boolean isName =
        VERSION.matcher(label).find() || (IMAGE.matcher(label).matches() && !typed.contains("@"));
    return isName ? known.images(typed).stream().map(name -> name + suffix).toList() : List.of();
  }
}
