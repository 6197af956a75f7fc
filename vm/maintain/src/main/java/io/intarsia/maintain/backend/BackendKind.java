package io.intarsia.maintain.backend;

/** Whose kernel mounts an image and runs its programs. */
public enum BackendKind {
  VM,
  HOST
}
