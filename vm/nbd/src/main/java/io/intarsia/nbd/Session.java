package io.intarsia.nbd;

/**
 * What a client and the server agreed on.
 *
 * @param structured whether the client takes structured replies
 * @param allocation whether it may ask which ranges are holes
 */
record Session(Export export, boolean structured, boolean allocation) {}
