package io.intarsia.library.checkin;

import io.intarsia.library.record.Dropped;
import java.util.ArrayList;
import java.util.List;

/**
 * What a check-in did. Bytes are plain bytes unless said otherwise.
 *
 * @param image name
 * @param version number
 * @param id fingerprint of the image manifest, hexadecimal
 * @param virtualBytes size of all disks
 * @param dataBytes bytes read that were not holes
 * @param newFileBytes bytes of chunks of file contents that were not stored before
 * @param newSkeletonBytes bytes of all other chunks that were not stored before
 * @param blocks what else was found stored, outside of files
 * @param metadataBytes bytes of manifests, trees and maps that were written
 * @param storedBytes bytes that this check-in added to the store's files
 * @param droppedBytes bytes that were stored as zeros ({@link FreeSpace#DROP}, {@link
 *     CheckInRequest#drop})
 * @param dropped which they were
 * @param seconds wall time
 * @param understood one entry per place
 * @param leftOut features of the container that are not kept
 * @param notes what people should know of the container although it could be read, a sentence each
 */
public record CheckInResult(
    String image,
    int version,
    String id,
    long virtualBytes,
    long dataBytes,
    long newFileBytes,
    long newSkeletonBytes,
    BlockCounts blocks,
    long metadataBytes,
    long storedBytes,
    long droppedBytes,
    List<Dropped> dropped,
    double seconds,
    List<Understood> understood,
    List<String> leftOut,
    List<String> notes) {

  /** The same version as another store numbers it. */
  public CheckInResult as(String otherImage, int otherVersion) {
    return new CheckInResult(
        otherImage,
        otherVersion,
        id,
        virtualBytes,
        dataBytes,
        newFileBytes,
        newSkeletonBytes,
        blocks,
        metadataBytes,
        storedBytes,
        droppedBytes,
        dropped,
        seconds,
        understood,
        leftOut,
        notes);
  }

  /** The same with one more of {@link #notes}. */
  public CheckInResult withNote(String note) {
    List<String> all = new ArrayList<>(notes);
    all.add(note);
    return with(understood, all);
  }

  CheckInResult withUnderstood(List<Understood> places) {
    return with(places, notes);
  }

  private CheckInResult with(List<Understood> places, List<String> all) {
    return new CheckInResult(
        image,
        version,
        id,
        virtualBytes,
        dataBytes,
        newFileBytes,
        newSkeletonBytes,
        blocks,
        metadataBytes,
        storedBytes,
        droppedBytes,
        dropped,
        seconds,
        places,
        leftOut,
        all);
  }

  public long newBytes() {
    return newFileBytes + newSkeletonBytes;
  }
}
