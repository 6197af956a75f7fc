// The rows of a VM's restore points.

import { actionButton, applyChange, isConfirmed } from './actions.js';
import { element, formatTime, hint, label } from './dom.js';
import { openFiles } from './files.js';
import { openRestore } from './restore.js';
import { launch } from './tasks.js';

const CONSISTENCY = { frozen: 'File systems frozen', crash: 'Crash-consistent', off: 'VM was shut off' };

/**
 * @param {HostStatus} status
 * @param {'protect' | 'unprotect' | 'remove' | 'undelete' | 'verify'} verb
 * @param {RestorePoint} point
 */
function command(status, verb, point) {
  return [...status.storeArguments, verb, '--', point.version];
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 * @param {RestorePoint} point
 */
async function remove(status, vm, point) {
  const isLast = !point.damaged && vm.points.every(each => each === point || each.damaged);
  const sentences = [
    `This is the backup of ${vm.vm} from ${formatTime(point.time)}.`,
    isLast && 'The VM has no other intact backup.',
    'You can undelete it until its space is freed, normally after seven days.',
    status.copies.some(copy => copy.kind === 'mirror') && 'The next run also removes it from the mirrors.',
  ];
  if (await isConfirmed('Delete', point.version, sentences.filter(Boolean).join(' '), 'danger')) {
    await applyChange(command(status, 'remove', point));
  }
}

/**
 * @param {RestorePoint} point
 * @param {Node[]} cells
 * @param {Node[]} buttons
 */
function row(point, cells, buttons) {
  const heading = element(
    'div',
    { class: 'actions' },
    formatTime(point.time),
    point.damaged ? label('bad', 'Damaged') : '',
    point.protected ? label('info', 'Protected') : '',
    point.safety ? label('neutral', 'Before a rollback') : point.manual ? label('neutral', 'Manual') : '',
  );
  return element(
    'tr',
    { 'data-key': point.version },
    element('th', { scope: 'row' }, heading, hint(`${point.version}: ${point.comment || point.message}`)),
    ...cells,
    element('td', {}, element('div', { class: 'actions' }, ...buttons)),
  );
}

/**
 * @param {string} column
 * @param {(Node | string)[]} content
 */
function cell(column, ...content) {
  return element('td', { 'data-label': column }, element('div', {}, ...content));
}

/**
 * @param {HostStatus} status
 * @param {RestorePoint} point
 */
function offsite({ copies }, point) {
  const number = point.offsite.length;
  const none = copies.every(copy => copy.contentsKnown) ? 'No' : 'Unknown';
  const text = number === 0 ? none : number < copies.length ? `${number} of ${copies.length}` : 'Yes';
  return element('span', { class: 'offsite', title: point.offsite.join('\n') }, text);
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 * @param {RestorePoint} point
 */
export function pointRow(status, vm, point) {
  const { version } = point;
  const deletion = actionButton('delete link modifies', 'Delete', version, () => remove(status, vm, point));
  deletion.disabled = point.protected;
  const toggleProtection = () => applyChange(command(status, point.protected ? 'unprotect' : 'protect', point));
  const cells = [
    cell('Size', cockpit.format_bytes(point.virtualBytes), hint(`${cockpit.format_bytes(point.storedBytes)} added`)),
    cell('Consistency', point.consistency ? CONSISTENCY[point.consistency] : 'Unknown'),
    cell('Off-site', offsite(status, point)),
  ];
  return row(point, cells, [
    actionButton('restore link', 'Restore', version, () => openRestore(status, vm, point)),
    actionButton('files link', 'Files', version, () => openFiles(status, vm.vm, point)),
    actionButton('verify link', 'Verify', version, () => launch('verify', `Verification of ${version}`, command(status, 'verify', point))),
    actionButton('protect link modifies', point.protected ? 'Unprotect' : 'Protect', version, toggleProtection),
    deletion,
  ]);
}

/**
 * Undeleting is a task, because it reads all of the backup's data.
 * @param {HostStatus} status
 * @param {RestorePoint} point
 */
export function deletedRow(status, point) {
  const undelete = () => launch('undelete', `Undelete ${point.version}`, command(status, 'undelete', point));
  const removed = cell('Deleted', point.removed ? formatTime(point.removed) : '');
  return row(point, [removed], [actionButton('undelete link modifies', 'Undelete', point.version, undelete)]);
}
