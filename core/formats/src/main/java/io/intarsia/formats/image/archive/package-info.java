/**
 * Archives with a disk in them: tar (old, ustar, GNU and pax, sparse files included) and zip.
 *
 * <p>The reader selects the archive's only disk image that is not a VMDK extent or parent. {@link
 * io.intarsia.formats.image.archive.ExtraMembers} keeps, omits or rejects the members that this
 * image does not use. macOS metadata is ignored. Tar members are read in place; zip members are
 * extracted first.
 *
 * <p>Supported zip methods are stored, deflate, Deflate64, bzip2, zstd and xz, with Zip64 sizes and
 * checksum verification. Encrypted and split archives are not supported. An archive may have up to
 * 16,384 files, and a zip central directory up to 8 MiB.
 */
@NullMarked
package io.intarsia.formats.image.archive;

import org.jspecify.annotations.NullMarked;
