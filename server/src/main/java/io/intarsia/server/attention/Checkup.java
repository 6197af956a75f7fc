package io.intarsia.server.attention;

import io.intarsia.catalog.Image;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import io.intarsia.server.attention.Concern.Kind;
import io.intarsia.server.job.Jobs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a library stands for one user.
 *
 * @param seen the kinds that could be looked at
 * @param images how many the user may read
 * @param vms how many of them take backups of VMs
 * @param room of the store's disk; null in a cluster, and for users who may not know it
 */
public record Checkup(
    List<Concern> concerns, Set<Kind> seen, int images, int vms, @Nullable Room room) {

  /** The checkup of a library that does not answer at all. */
  public static Checkup unreadable(IOException why) {
    return new Checkup(List.of(Concerns.unreadable("The store", why)), Set.of(), 0, 0, null);
  }

  /**
   * Looks at a library. A part that cannot be read is a concern, and hides no other part.
   *
   * @param library of the user, made by {@link Libraries}
   * @param jobs of the server; null outside a server
   */
  public static Checkup of(Library library, @Nullable Jobs jobs, Instant now) throws IOException {
    return new Taking(library, now).take(jobs);
  }

  @FunctionalInterface
  private interface Look {
    List<Concern> run() throws IOException;
  }

  private static final class Taking {
    private final Library library;
    private final Instant now;
    private final List<Concern> concerns = new ArrayList<>();
    private final Set<Kind> seen = EnumSet.of(Kind.UNREADABLE);
    private int vms;
    private @Nullable Room room;

    Taking(Library library, Instant now) {
      this.library = library;
      this.now = now;
    }

    Checkup take(@Nullable Jobs jobs) throws IOException {
      Principal user = Libraries.principal(library);
      Overview overview = Libraries.overview(library);
      look(Kind.DAMAGE, "The marks of damage", () -> Concerns.damage(overview));
      look(Kind.BACKUP, "The list of backups", this::backups);
      look(
          Kind.SCAN,
          "The findings of scans",
          () -> Concerns.findings(Libraries.findings(library).list()));
      look(
          Kind.OUTDATED,
          "The bases of images",
          () -> Concerns.outdated(outdated(library, overview), overview));
      if (new ImageRights(user).seesAll()) {
        look(Kind.DISK, "The free space", this::disk);
        look(
            Kind.NODE, "The list of nodes", () -> Concerns.nodes(Libraries.hosts(library).nodes()));
        if (jobs != null) {
          look(Kind.JOB, "The list of jobs", () -> Concerns.jobs(jobs.list(user)));
        }
      }
      return new Checkup(List.copyOf(concerns), seen, overview.images().size(), vms, room);
    }

    private void look(Kind kind, String part, Look look) {
      try {
        concerns.addAll(look.run());
        seen.add(kind);
      } catch (IOException e) {
        concerns.add(Concerns.unreadable(part, e));
      }
    }

    private List<Concern> backups() throws IOException {
      List<BackupStatus> all = library.backups().list();
      vms = all.size();
      return Concerns.backups(all, now);
    }

    private List<Concern> disk() throws IOException {
      Room found = Room.of(Libraries.use(library), now);
      room = found;
      return found == null ? List.of() : Concerns.disk(found);
    }
  }

  /** The outdated images that are a user's to update: the own ones, or all for an administrator. */
  public static List<OutdatedImage> outdated(Library library, Overview overview)
      throws IOException {
    Principal user = Libraries.principal(library);
    return library.outdated().stream()
        .filter(each -> {
          Image image = overview.images().get(each.image());
          return image != null && (user.administrator() || image.owner().equals(user.name()));
        })
        .toList();
  }
}
