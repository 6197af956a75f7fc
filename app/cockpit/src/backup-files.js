// The commands that read the files of one restore point.

import { encodePath } from './file-paths.js';
import { runInUnit } from './units.js';

export const MAX_FILES = 5000;

/** @typedef {{ files: ListedFile[], isTruncated: boolean, warnings: string[], start?: ListedFile }} Listing */

/**
 * @param {ListedFile[]} files
 * @param {string[]} warnings
 * @returns {Listing}
 */
function listingOf(files, warnings) {
  return { files: files.slice(0, MAX_FILES), isTruncated: files.length > MAX_FILES, warnings };
}

/**
 * Gives a search hit its path in the guest, if it has one, so that it opens with the mounts below it.
 * @param {ListedFile} hit
 * @returns {ListedFile}
 */
function inGuest(hit) {
  return hit.guestPath ? { ...hit, partition: '', path: hit.guestPath, pathBytes: hit.guestPathBytes ?? '' } : hit;
}

export class BackupFiles {
  #storeArguments;

  /**
   * @param {string[]} storeArguments
   * @param {string} version
   */
  constructor(storeArguments, version) {
    this.#storeArguments = storeArguments;
    this.version = version;
  }

  /** @param {string[]} words */
  async #query(...words) {
    return JSON.parse(await runInUnit([...this.#storeArguments, '--json', '--quiet', '--allow-incomplete', ...words]));
  }

  /**
   * @param {string | undefined} partition empty for the guest's root with its mounts
   * @param {string} path
   */
  #reference(partition, path) {
    return [this.version, partition, path].filter(Boolean).join(':');
  }

  /** @returns {Promise<VersionDetails>} */
  details() {
    return this.#query('show', '--', this.version);
  }

  /**
   * Lists a directory, or a single file.
   * @param {string} partition
   * @param {string} path
   * @returns {Promise<Listing>}
   */
  async list(partition, path) {
    // The first result is the directory itself, and the last one shows that there are more.
    /** @type {[ListedFile, ...ListedFile[]]} */
    const results = await this.#query('ls', `--max-results=${MAX_FILES + 2}`, '--url-encoded', '--', this.#reference(partition, path));
    results.forEach(file => Object.assign(file, { partition }));
    const [start, ...entries] = results;
    const warnings = start.notExamined ?? [];
    const { mountProblem } = start;
    if (mountProblem && !warnings.some(warning => warning.endsWith(mountProblem))) {
      warnings.push(`Files may be missing: ${mountProblem}`);
    }
    return { ...listingOf(start.type === 'dir' ? entries : [start], warnings), start };
  }

  /**
   * Searches all file systems.
   * @param {string} text part of a name, or a pattern with *
   */
  async search(text) {
    const escaped = text.replace(/[?[\\]/g, '\\$&');
    const glob = text.includes('*') ? escaped : `*${escaped}*`;
    /** @type {ListedFile[]} */
    const hits = await this.#query('search', `--max-results=${MAX_FILES + 1}`, `--image=${this.version}`, '-i', '--', glob);
    return listingOf(hits.filter(hit => hit.path).map(inGuest), hits.flatMap(hit => hit.notExamined ?? []));
  }

  /**
   * @param {ListedFile} file
   * @param {string} socket
   */
  downloadCommand(file, socket) {
    const path = this.#reference(file.partition, encodePath(file.path, file.pathBytes));
    return [...this.#storeArguments, 'extract', '--download', '--', path, socket];
  }
}
