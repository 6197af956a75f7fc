/**
 * Reader of LVM2 physical volumes, volume groups and logical volumes.
 *
 * <p>There is no specification; the structures are those of {@code lib/format_text/layout.h} and
 * {@code lib/label/label.c} of LVM2, the text is described in {@code lvm.conf(5)} and {@code
 * vgcfgbackup(8)}. The metadata of RAID and thin volumes is the kernel's: see {@code dm-raid.c},
 * {@code dm-thin-metadata.c} and {@code persistent-data} in {@code drivers/md}.
 *
 * <pre>
 * label     (one of the first four sectors)
 *    0  "LABELONE"          20  offset of the header in this sector
 *    8  sector number       24  "LVM2 001"
 *   16  CRC of bytes 20 to the sector's end
 * header    0 UUID, 32 bytes   32 size of the device
 *          40 data areas, then metadata areas: offset and size of each; (0, 0) ends each list
 * metadata area   (offset 0 of its range)
 *    0  CRC of bytes 4..512   20  version 1     32  size of the area
 *    4  magic, 16 bytes       24  offset on the device
 *   40  texts: offset in the area, size, CRC, flags; the first one counts; offset 0 ends the list
 * text      wraps at the area's end to byte 512 of the area
 * </pre>
 *
 * <table>
 * <caption>Supported</caption>
 * <tr><td>segments</td><td>linear, striped, raid1 and thin, in any combination</td></tr>
 * <tr><td>raid1</td><td>read from one complete and current image</td></tr>
 * <tr><td>thin volumes</td><td>also snapshots and external origins. A pool is listed only if it is unreadable or has devices that are not logical volumes</td></tr>
 * <tr><td>volume groups</td><td>several physical volumes, even on different disks; the metadata
 *   copy with the highest sequence number is used</td></tr>
 * <tr><td>checksums</td><td>label, metadata area header, metadata text, thin metadata blocks</td></tr>
 * </table>
 *
 * <table>
 * <caption>Not supported</caption>
 * <tr><td>other RAID levels, mirror, cache, integrity, vdo and others</td><td>listed with their segment type, but not
 *   read</td></tr>
 * <tr><td>snapshots that are not thin</td><td>listed under the names that {@code lvs} shows, but not merged with
 *   their origin</td></tr>
 * <tr><td>missing physical volumes</td><td>logical volumes that need one are listed with its UUID,
 *   but not read</td></tr>
 * <tr><td>hidden volumes</td><td>not listed, since they are components of other volumes</td></tr>
 * <tr><td>LVM1, exported and clustered groups, lock managers</td><td>these flags are ignored; LVM1
 *   is not read</td></tr>
 * <tr><td>duplicate physical volumes</td><td>the first is read, unless its group has several</td></tr>
 * </table>
 *
 * <p>Limits: 4 MiB and 200,000 values of metadata, 4,096 listed volumes per group, 65,536 segments
 * per volume, and 128 stripes per segment. Once an image's volumes have 524,288 fragments or 4 GiB
 * of thin metadata, no further ones are read.
 */
@NullMarked
package io.intarsia.formats.partition.lvm;

import org.jspecify.annotations.NullMarked;
