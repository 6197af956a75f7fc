// Paths in a guest. They are kept URL-encoded, because they need not be valid UTF-8.

/**
 * @param {string} text
 * @param {string} [base64] the exact bytes, if the text only approximates them
 */
export function encodePath(text, base64) {
  const bytes = base64 ? atob(base64) : Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join('');
  return bytes.replace(/[^\w./-]/g, byte => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
}

/** @param {string} path */
export function parentOf(path) {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

/** @param {string} path */
export function nameOf(path) {
  return path.slice(path.lastIndexOf('/') + 1);
}

/**
 * Replaces the characters with which a name could break a line, or disguise its extension.
 * @param {string} text
 */
export function printable(text) {
  return text.replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, '\uFFFD');
}

/**
 * Where a click on a directory or symbolic link leads.
 * @param {ListedFile} file
 */
export function destinationOf(file) {
  const path = encodePath(file.path, file.pathBytes);
  if (!file.target) {
    return path;
  }
  const target = encodePath(file.target, file.targetBytes);
  return target.startsWith('/') ? target : `${parentOf(path)}/${target}`;
}
