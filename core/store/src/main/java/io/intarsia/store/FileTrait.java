package io.intarsia.store;

/** The ways in which a {@link StoreFile} can depart from the default treatment. */
public enum FileTrait {
  /** Only re-encryption and repair change the bytes under a name. */
  IMMUTABLE,
  /** Not mirrored. */
  LOCAL,
  /** Holds credentials for other services, so only an encrypted store mirrors it. */
  SECRET,

  /** Essential, but changed in place like a raw disk, so it has no spare copy. */
  SINGLE_COPY,
  /** Not encrypted, or encrypted by its own code. Re-encryption skips it. */
  UNSEALED,
  /** Once it has existed, its absence is a loss unless the store has recorded its deletion. */
  PERMANENT,
  /** Releases up to 0.7.0 delete it together with its spare copy, but leave its inventory entry. */
  DELETED_UNRECORDED,
  /**
   * A cluster logs its changes with the next entry of the recovery log. Blobs matter only once a
   * value refers to them, and status reports change often, even while the bucket is down.
   */
  LOGGED_LATER,
  /**
   * A cluster accepts its changes while the bucket is down. The recovery log may thus lack a
   * revocation, so a recovery deletes the file. The kind must have fixed names.
   */
  LOGGED_IF_POSSIBLE
}
