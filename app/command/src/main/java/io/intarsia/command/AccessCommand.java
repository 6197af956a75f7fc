package io.intarsia.command;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.command.report.ImageText;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.history.ImageSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.TypeConversionException;

/** {@code intarsia access}. */
final class AccessCommand extends LibraryCommand {
  private final Word<String> name = nameParameter();
  private final Word<List<AccessGrant>> grants =
      options(
          described(
                  "--grant",
                  "WHO:RIGHT",
                  "Gives a user or a group a right: 'read', 'write' or 'admin'. Can be said again.")
              .auxiliaryTypes(AccessGrant.class)
              .converters(AccessCommand::grant));
  private final Word<List<String>> revoked =
      options(
          described("--revoke", "WHO", "Takes all rights of a user or a group. Can be said again.")
              .auxiliaryTypes(String.class));
  private final Word<String> owner =
      option("--owner", "USER", "Makes a user the owner, who has all rights.");

  AccessCommand(Intarsia program) {
    super(
        program,
        "access",
        "Shows who may use an image, or changes it.",
        "A group is written @GROUP, and @everybody means all users. 'read' is for reading versions,"
            + " 'write' for adding some too, and for descriptions, labels and locks. 'admin' is for"
            + " everything.",
        "Administrators have all rights. Who can open the files of a store is one; the others come"
            + " through 'intarsia serve'.");
    examples(
        "intarsia access debian",
        "intarsia access debian --grant alice:write --grant @everybody:read",
        "intarsia access debian --revoke alice");
  }

  private static AccessGrant grant(String text) {
    int colon = text.lastIndexOf(':');
    String right = text.substring(colon + 1);
    for (AccessRight each : AccessRight.values()) {
      if (colon > 0 && ImageText.right(each).equals(right)) {
        return new AccessGrant(text.substring(0, colon), each);
      }
    }
    throw new TypeConversionException(
        "'" + text + "' gives no right: write WHO:read, WHO:write or WHO:admin");
  }

  @Override
  protected int run(Library library) throws IOException {
    List<AccessGrant> changes = new ArrayList<>();
    revoked.get().forEach(who -> changes.add(new AccessGrant(who, null)));
    changes.addAll(grants.get());
    if (!changes.isEmpty()) {
      library.changeAccess(name.get(), changes);
    }
    // before the change of owner, after which this user may not see the image any more
    ImageSummary image = library.image(name.get());
    String ownerNow = image.owner();
    if (!owner.isAbsent()) {
      library.setOwner(name.get(), owner.get());
      ownerNow = owner.get();
    }
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("image", image.name()).put("owner", ownerNow);
        ImageText.access(json, image.details());
        json.endObject();
      }
      return ExitStatus.DONE;
    }
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"WHO", "RIGHT"});
    rows.add(new String[] {ownerNow, "owner"});
    for (Map.Entry<String, AccessRight> entry : image.details().access().entrySet()) {
      rows.add(new String[] {entry.getKey(), ImageText.right(entry.getValue())});
    }
    try (TextOutput text = text()) {
      text.table(rows, "ll");
    }
    return ExitStatus.DONE;
  }
}
