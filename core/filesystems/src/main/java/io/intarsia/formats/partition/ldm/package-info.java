/**
 * Reads the volumes of Windows dynamic disks (Logical Disk Manager). There is no specification; the
 * linux-ntfs project has <a href="https://flatcap.github.io/linux-ntfs/ldm/">described the
 * format</a>. Integers are big-endian, and positions count sectors of 512 bytes.
 *
 * <p>Simple, spanned, striped and mirrored volumes are read, on MBR and GPT disks. RAID 5 volumes,
 * disks with 4 KiB sectors and the database's transaction log are not.
 */
@NullMarked
package io.intarsia.formats.partition.ldm;

import org.jspecify.annotations.NullMarked;
