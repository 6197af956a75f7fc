// The file browser's table.

import { element, find, formatTime } from './dom.js';
import { nameOf, printable } from './file-paths.js';

/** @typedef {Record<'open' | 'download', (file: ListedFile) => void>} FileActions */

const ROWS_PER_STEP = 200;
const NAME_ORDER = new Intl.Collator(undefined, { numeric: true });

/** @type {Record<string, string>} */
const TYPES = { dir: 'Folder', symlink: 'Link', char: 'Device', block: 'Device', fifo: 'Pipe', socket: 'Socket' };

const table = find('table', '#files-table');
const body = find('tbody', '', table);
const more = find('button', '#files-more');

/**
 * @param {ListedFile} file
 * @param {boolean} showsPath
 * @param {FileActions} actions
 */
function row(file, showsPath, actions) {
  const name = printable(showsPath ? file.path : nameOf(file.path));
  const open = element('button', { class: 'link open name' }, name);
  open.onclick = () => actions.open(file);
  const download = element('button', { class: 'link save', 'aria-label': `Download ${name}` }, 'Download');
  download.onclick = () => actions.download(file);
  const notes = [
    showsPath && file.partition && `on ${file.partition}`,
    file.target && `→ ${file.target}`,
    file.unreadable && `Contents unavailable (${file.unreadable})`,
    file.mountProblem,
  ].flatMap(note => (note ? [element('p', { class: 'hint' }, printable(note))] : []));
  return element('tr', { 'data-name': name },
    element('th', { scope: 'row' }, file.type === 'dir' || file.target ? open : element('span', { class: 'name' }, name), ...notes),
    element('td', {}, TYPES[file.type] ?? cockpit.format_bytes(file.size)),
    element('td', {}, formatTime(file.mtime)),
    element('td', {}, ['file', 'dir'].includes(file.type) && !file.unreadable ? download : ''));
}

export function clearFiles() {
  body.replaceChildren();
  table.hidden = true;
  more.hidden = true;
}

/**
 * @param {ListedFile[]} files
 * @param {boolean} showsPaths
 * @param {FileActions} actions
 */
export function showFiles(files, showsPaths, actions) {
  const rest = [...files].sort((a, b) => Number(b.type === 'dir') - Number(a.type === 'dir') || NAME_ORDER.compare(a.path, b.path));
  const showMore = () => {
    body.append(...rest.splice(0, ROWS_PER_STEP).map(file => row(file, showsPaths, actions)));
    more.hidden = !rest.length;
  };
  table.hidden = !files.length;
  more.onclick = showMore;
  showMore();
}
