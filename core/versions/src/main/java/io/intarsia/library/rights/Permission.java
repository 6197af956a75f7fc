package io.intarsia.library.rights;

/** What an operation needs. {@link ImagePermissions} decides whether a user has it. */
public enum Permission {
  /** Any user may call it. It skips whatever that user may not see or change. */
  NONE,
  /** Reading the image. A list omits the images that the user may not read. */
  READ,
  /** Writing to the image. */
  WRITE,
  /** Owning the live image or image. For most operations on an image, {@code admin} will do. */
  OWNER,
  /** Administering the store. Other users can only manage their own account and tokens. */
  ADMINISTRATOR
}
