/**
 * Archives with a disk in them: tar (old, ustar, GNU and pax, sparse files included) and zip.
 *
 * <p>Taken is the one disk that an archive has, or the VMDK descriptor whose extents the other
 * files are. Where no disk stands out, the error lists the files. Files that macOS adds are passed
 * over. Members of a tar archive are read in place, those of a zip archive are unpacked first.
 *
 * <p>Zip: stored, deflate, Deflate64, bzip2, zstd and xz, with 64-bit sizes; not encrypted, not in
 * several pieces. Checksums are verified. At most 16,384 files; the directory of a zip archive has
 * at most 8 MiB.
 */
@NullMarked
package io.intarsia.formats.image.archive;

import org.jspecify.annotations.NullMarked;
