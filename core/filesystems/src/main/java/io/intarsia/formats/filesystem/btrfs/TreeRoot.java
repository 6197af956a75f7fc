package io.intarsia.formats.filesystem.btrfs;

/**
 * The root of a tree.
 *
 * @param block the logical address of its root node
 * @param level of that block, 0 when it is a leaf
 * @param generation the generation that this node must have
 * @param directory objectid of the root directory, where the tree is a subvolume
 */
record TreeRoot(long block, int level, long generation, long directory) {}
