/** Bills of materials: the software of a version in formats that other programs read. */
@NullMarked
package io.intarsia.packages.sbom;

import org.jspecify.annotations.NullMarked;
