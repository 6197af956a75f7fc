package io.intarsia.backup;

import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The record of an unfinished {@code restore --replace} in a VM's definition, and the argument that
 * keeps QEMU from starting meanwhile. docs/internals/formats/backup.md lists its attributes.
 */
public final class PendingRollback {
  private static final String BLOCKER = "-unfinished-rollback-run-intarsia-restore-replace-again";
  private static final String QEMU = "http://libvirt.org/schemas/domain/qemu/1.0";

  private PendingRollback() {}

  public static Xml create() throws IOException {
    return Xml.parse("<intarsia:rollback xmlns:intarsia='urn:intarsia:rollback:1'/>");
  }

  public static @Nullable Xml of(Xml domain) {
    return domain.first("metadata/intarsia:rollback");
  }

  /** The disks of such a VM are half written, so they must not become its newest backup. */
  public static void requireNone(Xml domain) throws LibraryException {
    if (of(domain) != null) {
      throw new LibraryException("an earlier 'restore --replace' did not finish; run it again");
    }
  }

  /** Like {@link #of}, but parses only a definition that may have a record. */
  public static @Nullable Xml in(String definition) throws IOException {
    return definition.contains("intarsia:rollback") ? of(Xml.parse(definition)) : null;
  }

  /** Replaces the record in a definition; null removes it. */
  public static void set(Xml domain, @Nullable Xml record) throws IOException {
    domain.all("metadata/intarsia:rollback").forEach(Xml::remove);
    domain.all("qemu:commandline/qemu:arg").stream()
        .filter(argument -> argument.get("value").equals(BLOCKER))
        .forEach(Xml::remove);
    domain.children().stream()
        .filter(
            each -> each.name().matches("metadata|qemu:commandline") && each.children().isEmpty())
        .forEach(Xml::remove);
    if (record != null) {
      domain.all("metadata").stream()
          .findFirst()
          .orElseGet(() -> domain.add("metadata"))
          .add(record);
      String blocker =
          "<q:commandline xmlns:q='%s'><q:arg value='%s'/></q:commandline>"
              .formatted(QEMU, BLOCKER);
      domain.add(Xml.parse(blocker));
    }
  }
}
