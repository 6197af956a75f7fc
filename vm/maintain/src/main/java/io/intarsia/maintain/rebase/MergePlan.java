package io.intarsia.maintain.rebase;

import java.util.List;

/**
 * What a rebase is going to do.
 *
 * @param removals deepest first
 * @param changes directories before what is in them
 */
record MergePlan(List<Change.Removal> removals, List<Change> changes, List<Clash> clashes) {}
