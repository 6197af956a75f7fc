// Keeps a recovery key that is typed into the wrong field off command lines, which other users can read.
//
// Only typed text is checked, because a guest's files are often named after hashes, which look the same.

/** Half of a key, or most of one in any grouping. A UUID is neither. */
const KEY = /([\da-f]{8}[\p{Pd}\s]*){4}|([\da-f]\W*){48}/iu;
const START_OF_KEY = /^\W*([\da-f]\W*){4,}$|([\da-f]\W*){16}/i;

/** @param {string} typed */
export function requireNoKey(typed) {
  if (KEY.test(typed)) {
    throw new Error('This looks like a recovery key. It was not used, because other users can read a command line.');
  }
}

/** @param {string} typed */
export function mayBecomeKey(typed) {
  return START_OF_KEY.test(typed) && !KEY.test(typed);
}
