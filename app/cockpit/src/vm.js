// What both the overview and a VM's page show about a VM.

import { actionButton, remedyButton } from './actions.js';
import { badge, element, formatTime, hint } from './dom.js';
import { readVmStatus } from './intarsia.js';
import { openRestore } from './restore.js';

/** @import { Badges } from './dom.js' */

/** @type {Badges} */
const STATES = {
  good: ['good', 'Backed up'],
  failed: ['bad', 'Failed'],
  incomplete: ['warning', 'Incomplete'],
  missing: ['warning', 'No good backup'],
  old: ['warning', 'Overdue'],
  unbootable: ['bad', 'Boot test failed'],
  damaged: ['bad', 'Damaged'],
  deleted: ['warning', 'Deleted'],
  retired: ['neutral', 'Retired'],
  skipped: ['neutral', 'Skipped'],
  unknown: ['neutral', 'Unknown'],
};

/** @param {Vm} vm */
export function describe(vm) {
  if (vm.stage === 'unknown') {
    return '';
  }
  const presence = vm.running ? 'Active' : vm.defined ? 'Shut off' : 'Backups only';
  return vm.stage === 'elsewhere' ? `${presence}, backed up by ${vm.defined ? 'another host' : vm.host}` : presence;
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 */
export function stateBadge(status, vm) {
  if (status.store.state === 'unavailable') {
    return badge(STATES, 'unknown');
  }
  if (vm.stage === 'retired') {
    return badge(STATES, 'retired');
  }
  if (vm.skip) {
    return badge(STATES, 'skipped');
  }
  return badge(STATES, vm.stage === 'deleted' && !status.recovery ? 'deleted' : vm.state);
}

/**
 * The VM's state, with its causes and remedies.
 * @param {HostStatus} status
 * @param {Vm} vm
 */
export function health(status, vm) {
  const remedies = vm.actions.filter(each => each.action !== 'back-up').map(each => remedyButton(each, vm));
  const gaps = (vm.gaps ?? []).map(gap => `${gap.reason} (to accept this, use ${gap.acceptance})`);
  const notes = [vm.error ?? [], gaps, vm.warnings ?? [], vm.advice ?? []].flat();
  return [element('div', { class: 'actions' }, stateBadge(status, vm), ...remedies), ...notes.map(hint)];
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 * @param {(instant: string) => string} format
 */
export function lastGood(status, vm, format = formatTime) {
  if (vm.goodTime) {
    return format(vm.goodTime);
  }
  // A retired VM has restore points, but no record of its last backup.
  return status.store.state === 'unavailable' || vm.stage === 'retired' ? '–' : 'None';
}

/**
 * Reads a VM's restore points, and opens the restore dialog.
 * @param {string} key its UUID or name
 */
export async function restoreVm(key) {
  const status = await readVmStatus(key);
  const vm = status.vms.find(each => each.points.length > 0);
  if (!vm) {
    throw new Error(status.problems[0] ?? 'This VM has no restore points.');
  }
  // Meanwhile, the user may have opened the dialog for another VM.
  if (!document.querySelector('dialog[open]')) {
    openRestore(status, vm);
  }
}

/** @param {Vm} vm */
export function vmButtons(vm) {
  const backUp = remedyButton({ action: 'back-up', label: 'Back up now', arguments: ['nightly', '--', vm.uuid] }, vm);
  backUp.hidden = vm.stage !== 'active' && vm.stage !== 'skipped';
  const restore = actionButton('restore', 'Restore', vm.vm, () => restoreVm(vm.uuid));
  restore.disabled = vm.pointCount === 0;
  return [backUp, restore];
}
