package io.intarsia.nbd;

/** The negotiated export, and whether structured replies and allocation queries are enabled. */
record Session(OpenExports.Handle handle, boolean structured, boolean allocation) {
  Export export() {
    return handle.export();
  }
}
