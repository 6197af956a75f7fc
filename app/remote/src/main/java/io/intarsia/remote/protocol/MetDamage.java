package io.intarsia.remote.protocol;

import java.util.List;

/**
 * Damage of the store that a call met and did without.
 *
 * @param messages for people
 */
public record MetDamage(List<String> messages) {}
