package io.intarsia.command.servers;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.ImageText;
import io.intarsia.command.report.ImageText.GrantJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.AccessRequest;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OwnerRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.TypeConversionException;

public final class AccessCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();
  private final Argument<List<AccessGrant>> grants =
      options(
          described(
                  "--grant",
                  "WHO:PERMISSION",
                  "Grant a user or group the read, write or admin permission. Repeatable.")
              .auxiliaryTypes(AccessGrant.class)
              .converters(AccessCommand::grant));
  private final Argument<List<String>> revoked =
      options("--revoke", "WHO", "Revoke all permissions of a user or group. Repeatable.");
  private final Argument<String> owner =
      option("--owner", "USER", "Transfer ownership to USER. The owner has all permissions.");

  private final Argument<Boolean> force =
      flag("--force", "Accept a user or group that does not exist yet.");

  public AccessCommand(Intarsia program) {
    super(
        program,
        "Show or change the permissions of an image.",
        "With 'read', a user can read the image's versions. With 'write', a user can also add"
            + " versions, change the description and labels, and lock the image. 'admin' allows"
            + " everything. Specify a group as @GROUP; @everybody means all users.",
        "Permissions apply to users who connect through 'intarsia serve'. They do not restrict the"
            + " store's administrators, or anyone with direct access to the store's files.");
    examples(
        "intarsia access debian",
        "intarsia access debian --grant alice:write --grant @everybody:read",
        "intarsia access debian --revoke alice");
  }

  private static AccessGrant grant(String text) {
    int colon = text.lastIndexOf(':');
    String permission = text.substring(colon + 1);
    for (AccessRight each : AccessRight.values()) {
      if (colon > 0 && ImageText.right(each).equals(permission)) {
        return new AccessGrant(text.substring(0, colon), each);
      }
    }
    throw new TypeConversionException(
        "invalid permission '" + text + "': expected WHO:read, WHO:write or WHO:admin");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<AccessGrant> changes = new ArrayList<>();
    revoked.get().forEach(who -> changes.add(new AccessGrant(who, null)));
    changes.addAll(grants.get());
    if (!changes.isEmpty()) {
      library.changeAccess(new AccessRequest(name.get(), changes, force.get()));
    }
    // Read this first: after a change of owner, the image may be invisible to this user.
    ImageSummary image = library.image(name.get());
    if (!owner.isAbsent()) {
      library.setOwner(new OwnerRequest(name.get(), owner.get(), force.get()));
    }
    String currentOwner = owner.orElse(image.owner());
    printResult(
        () -> new AccessJson(image.name(), currentOwner, GrantJson.of(image.details())),
        text -> text(text, currentOwner, image));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, String owner, ImageSummary image) throws IOException {
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"WHO", "PERMISSION"});
    rows.add(new String[] {owner, "owner"});
    for (Map.Entry<String, AccessRight> entry : image.details().access().entrySet()) {
      rows.add(new String[] {entry.getKey(), ImageText.right(entry.getValue())});
    }
    text.table(rows, "ll");
  }

  private record AccessJson(String image, String owner, List<GrantJson> access) {}
}
