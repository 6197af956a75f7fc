package io.intarsia.library.checkin;

import io.intarsia.library.checkin.plan.PlanOptions;
import io.intarsia.library.damage.Quarantine;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * Chooses a {@link CheckInStrategy} for an opened image and runs it. The new version becomes
 * visible only when all its data is durable.
 */
record ImageCheckIn(CheckInContext context) {
  CheckInResult run() throws IOException {
    List<CheckInStrategy> strategies =
        CheckInStrategy.choose(baseState(), hasOnlyExactDisks(), context.request().keepFile());
    for (CheckInStrategy strategy : strategies.subList(0, strategies.size() - 1)) {
      try {
        return run(strategy);
      } catch (IOException e) {
        // Newly found damage restarts the whole check-in instead; see Quarantine.storing.
        if (!Quarantine.isDamage(e) || !context.quarantine().isCurrent()) {
          throw e;
        }
      }
    }
    return run(strategies.getLast());
  }

  private CheckInResult run(CheckInStrategy strategy) throws IOException {
    return switch (strategy) {
      case INCREMENTAL -> {
        CheckInResult idle = new IdleCheckIn(context, Objects.requireNonNull(context.base())).run();
        yield idle != null ? idle : new PlannedCheckIn(context, strategy).run();
      }
      case FULL, FULL_UNLESS_IDENTICAL, INHERIT_DAMAGE ->
          new PlannedCheckIn(context, strategy).run();
      case PATCH_BLOCKS -> {
        BlockCheckIn blocks = new BlockCheckIn(context, Objects.requireNonNull(context.base()));
        yield context.workspace().storing(_ -> blocks.run());
      }
    };
  }

  private CheckInStrategy.Base baseState() throws IOException {
    ChangedBase base = context.base();
    if (base == null) {
      return CheckInStrategy.Base.NONE;
    }
    return context.quarantine().isDamaged(base.id())
        ? CheckInStrategy.Base.DAMAGED
        : CheckInStrategy.Base.INTACT;
  }

  private boolean hasOnlyExactDisks() throws IOException {
    return context.planOptions().equals(PlanOptions.exact())
        && context.image().attachments().isEmpty();
  }
}
