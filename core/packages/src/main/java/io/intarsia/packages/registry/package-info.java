/**
 * Reads the hive files of the Windows registry ({@code regf}), as Maxim Suhanov's <a
 * href="https://github.com/msuhanov/regf">specification</a> describes them. Only text and numbers
 * are read. Transaction logs are not applied.
 */
@NullMarked
package io.intarsia.packages.registry;

import org.jspecify.annotations.NullMarked;
