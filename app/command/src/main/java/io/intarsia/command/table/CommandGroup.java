package io.intarsia.command.table;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The topics under which the help lists commands. Each command is in exactly one group. */
public enum CommandGroup {
  IMAGES("Store, download and retrieve images"),
  INSPECT("Inspect files and packages without booting"),
  VMS("Run VMs"),
  DISKS("Provide disks to your own hypervisor"),
  MODIFY("Modify images and update derived ones"),
  VM_BACKUP("Back up and restore libvirt VMs"),
  ORGANIZE("Name, label and protect images"),
  OFF_SITE("Copy images to other stores"),
  SERVERS("Run servers and clusters, and manage users"),
  STORE("Set up, check and repair the store"),
  OTHER("Check this host, and other commands");

  private final String heading;

  CommandGroup(String heading) {
    this.heading = heading;
  }

  /** The argument of {@code intarsia help} that lists this group. */
  public String topic() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String heading() {
    return heading;
  }

  public List<CommandType> commands() {
    return Stream.of(CommandType.values()).filter(type -> type.group == this).toList();
  }
}
