// The dialog that browses and searches the files of a restore point.

import { BackupFiles, MAX_FILES } from './backup-files.js';
import { alertBox, element, find, formatTime, spinner } from './dom.js';
import { Download } from './download.js';
import { destinationOf, encodePath, parentOf, printable } from './file-paths.js';
import { clearFiles, showFiles } from './file-table.js';
import { requireNoKey } from './key-guard.js';
import { messageOf } from './problems.js';

/** @import { Listing } from './backup-files.js' */

const NO_LISTING = 'This backup has no file listing. To get its files, restore it as a new VM.';
const TRUNCATED = `Only the first ${MAX_FILES.toLocaleString('en')} entries are listed.`;

const dialog = find('dialog', '#files');
const controls = find('div', '#files-controls');
const system = find('select', '#files-system');
const pathField = find('input', '#files-path');
const searchField = find('input', '#files-search');
const up = find('button', '#files-up');
const archive = find('button', '#files-archive');
const unread = find('div', '#files-unread');
const notes = find('div', '#files-notes');
const downloads = find('div', '#files-downloads');

/** @type {BackupFiles} */
let backup;
let currentPath = '/';
let latestRequest = 0;

/**
 * Shows the result of a command or its error, unless the user has asked for something else meanwhile.
 * @template T
 * @param {string} activity
 * @param {Promise<T>} command
 * @param {(result: T) => void} show
 */
function load(activity, command, show) {
  const request = ++latestRequest;
  clearFiles();
  archive.disabled = true;
  notes.replaceChildren(spinner(activity));
  command
    .then(result => request === latestRequest && show(result))
    .catch(error => request === latestRequest && notes.replaceChildren(alertBox('bad', messageOf(error))));
}

/** @param {ListedFile} file */
function download(file) {
  downloads.replaceChildren(new Download(backup, file).root, ...downloads.querySelectorAll('.download:not([data-state=done])'));
  downloads.scrollTo(0, 0);
}

/** @param {ListedFile} file */
function open(file) {
  system.value = file.partition ?? '';
  browse(destinationOf(file));
  notes.focus(); // The clicked row is gone.
}

/**
 * @param {Listing} listing
 * @param {string} ifEmpty
 * @param {string} ifTruncated
 */
function showListing({ files, isTruncated, warnings, start }, ifEmpty, ifTruncated) {
  notes.replaceChildren(
    ...warnings.map(warning => alertBox('warning', warning)),
    ...(isTruncated ? [alertBox('info', `${TRUNCATED} ${ifTruncated}`)] : []),
    files.length ? element('p', { class: 'screen-reader' }, `Entries: ${files.length}`) : element('p', { class: 'empty' }, ifEmpty));
  showFiles(files, !start, { open, download });
}

/**
 * @param {'Up' | 'Back'} label
 * @param {string | null} path
 */
function offerReturn(label, path) {
  up.textContent = label;
  up.disabled = !path;
  up.onclick = () => path && browse(path);
}

/** @param {string} path */
function browse(path) {
  searchField.value = '';
  offerReturn('Back', currentPath);
  load('Reading the folder…', backup.list(system.value, path), listing => {
    const { start } = listing;
    if (start) {
      currentPath = encodePath(start.path, start.pathBytes);
      pathField.value = printable(start.path);
      offerReturn('Up', currentPath === '/' ? null : parentOf(currentPath));
      archive.disabled = start.type !== 'dir';
      archive.onclick = () => download(start);
    }
    showListing(listing, 'This folder is empty.', "Search for the others, or enter a path. The folder's download includes them all.");
  });
}

/** @param {string} text */
function search(text) {
  offerReturn('Back', currentPath);
  load('Searching… The first search builds an index, and takes longer.', backup.search(text),
    listing => showListing(listing, 'No name matches.', 'Enter more of the name.'));
}

/** @param {VersionDetails} details */
function showSystems({ disks, warnings = [] }) {
  const partitions = disks.flatMap(disk => disk.partitions.map(partition => ({ ...partition, target: disk.target })));
  const readable = partitions.filter(partition => partition.understood);
  system.replaceChildren(
    ...(readable.some(partition => partition.root) ? [new Option('Root, with its mounts', '')] : []),
    ...readable.map(({ name, target, filesystemLabel, filesystem, length }) => {
      const facts = [target, filesystemLabel, filesystem, cockpit.format_bytes(length)].filter(Boolean);
      return new Option(printable(`${name} (${facts.join(', ')})`), name);
    }));
  const problems = [...partitions.filter(each => each.problem).map(each => `${each.name}: ${each.problem}`), ...warnings];
  if (problems.length) {
    unread.append(element('details', readable.length ? {} : { open: '' },
      element('summary', {}, 'Parts of this backup cannot be browsed'),
      element('pre', {}, problems.map(printable).join('\n'))));
  }
  if (readable.length) {
    controls.hidden = false;
    browse('/');
  } else {
    notes.replaceChildren(alertBox('warning', NO_LISTING));
  }
}

/**
 * @param {{ storeArguments: string[] }} status
 * @param {string} vmName
 * @param {{ version: string, time: string }} point
 */
export function openFiles(status, vmName, point) {
  backup = new BackupFiles(status.storeArguments, point.version);
  currentPath = pathField.value = '/';
  find('h2', '#files-title').textContent = `Files of ${vmName}`;
  find('p', '#files-point').textContent = `${formatTime(point.time)} (${point.version})`;
  controls.hidden = true;
  unread.replaceChildren();
  downloads.replaceChildren(...downloads.querySelectorAll('[data-state=preparing], [data-state=waiting], [data-state=running]'));
  dialog.showModal();
  load('Opening the backup…', backup.details(), showSystems);
}

/**
 * @param {HTMLInputElement} field
 * @param {(text: string) => void} action
 */
function onSubmit(field, action) {
  field.form?.addEventListener('submit', event => {
    event.preventDefault();
    try {
      requireNoKey(field.value);
    } catch (error) {
      notes.replaceChildren(alertBox('bad', `${messageOf(error)} If it is a name, search for its first 20 characters.`));
      return;
    }
    action(field.value);
  });
}

system.onchange = () => browse('/');
find('button', '#files-close').onclick = () => dialog.close();
onSubmit(pathField, text => browse(encodePath(text.replace(/^\/?/, '/'))));
onSubmit(searchField, search);
