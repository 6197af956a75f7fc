package io.intarsia.nbd;

/** The negotiated export, and whether structured replies and allocation queries are enabled. */
record Session(Export export, boolean structured, boolean allocation) {}
