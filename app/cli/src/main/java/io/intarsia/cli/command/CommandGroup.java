package io.intarsia.cli.command;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Help;

/** The headings under which the help lists commands, the common ones first. Each has one group. */
enum CommandGroup {
  COMMON("Common commands", "checkin checkout list versions show ls cat remove"),
  INSIDE("Look inside images", "extract mount umount compare search digest similarity"),
  SOFTWARE("Software in images", "packages scan sbom inventory"),
  RUN("Run VMs", "deploy cache nbd clone live commit resize discard takeover"),
  BACKUP("Back up VMs", "backup backups restore"),
  CHANGE("Change images", "edit put rebase outdated"),
  HISTORY("Names and history", "default rename describe label lock unlock provenance log"),
  SHARE("Servers and users", "push pull login logout serve notify node nodes user token access"),
  STORE(
      "Look after the store",
      "init config stats gc verify repair heal rebuild reindex optimize key"),
  OTHER("Other commands", "demo picture completion help");

  private final String heading;
  private final String commands;

  CommandGroup(String heading, String commands) {
    this.heading = heading;
    this.commands = commands;
  }

  /** The part of the program's help that lists its commands. */
  static String list(Help program) {
    StringBuilder text = new StringBuilder();
    Map<String, Help> all = program.subcommands();
    int width = all.keySet().stream().mapToInt(String::length).max().orElse(0);
    for (CommandGroup group : values()) {
      Map<String, String> summaries = new LinkedHashMap<>();
      for (String name : group.commands.split(" ", -1)) {
        Help command = Objects.requireNonNull(all.get(name), name);
        summaries.put(
            name + " ".repeat(width - name.length()),
            command.commandSpec().usageMessage().description()[0].formatted());
      }
      text.append('\n').append(group.heading).append(":\n");
      text.append(program.createTextTable(summaries));
    }
    return text.toString();
  }
}
