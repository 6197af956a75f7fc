package io.intarsia.formats.filesystem.reiserfs;

/**
 * An item of a leaf, with a body that lies inside the leaf.
 *
 * @param old whether it has format 3.5
 * @param entries their number, in an item of a directory
 * @param leaf all bytes of the leaf; not to be changed
 * @param start of the body in the leaf
 * @param length of the body in bytes
 * @param diskOffset of the body
 */
record Item(
    Key key, boolean old, int entries, byte[] leaf, int start, int length, long diskOffset) {}
