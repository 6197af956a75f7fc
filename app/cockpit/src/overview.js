// The summary of the nightly job, and the table of VMs.

import { badge, element, find, formatTime } from './dom.js';
import { isJobRunning, jobEvents } from './job.js';
import { reportFailure } from './problems.js';
import { openRestore } from './restore.js';
import { isBackupRunning, launch, taskEvents } from './tasks.js';

/** @import { Badges } from './dom.js' */

/** @type {Badges} */
const VM_STATES = {
  good: ['good', 'Backed up'],
  failed: ['bad', 'Failed'],
  missing: ['warning', 'No backup'],
  skipped: ['neutral', 'No backup'],
  unknown: ['neutral', 'Unknown'],
  old: ['warning', 'Overdue'],
  unbootable: ['bad', 'Boot test failed'],
  damaged: ['bad', 'Damaged'],
};

/** @type {Badges} */
const RUN_STATES = {
  succeeded: ['good', 'Succeeded'],
  stopped: ['warning', 'Stopped'],
  killed: ['bad', 'Killed'],
  running: ['info', 'Running'],
  failed: ['bad', 'Failed'],
};

const table = find('table', '#vms');
const runNow = find('button', '#back-up-all');
let shownStatus = '';

/** Backups share the nightly job's lock, so only one can run. */
function updateBackupButtons(disabled = isBackupRunning() || isJobRunning()) {
  for (const button of [runNow, ...table.querySelectorAll('.back-up')]) {
    button.toggleAttribute('disabled', disabled);
  }
}

/** @param {Vm} vm */
async function backUp(vm) {
  updateBackupButtons(true);
  try {
    await launch('backup', `Backup of ${vm.vm}`, ['nightly', '--', vm.uuid]);
  } catch (error) {
    updateBackupButtons();
    throw error;
  }
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 */
function describe(status, vm) {
  if (!vm.defined && status.problems.length > 0) {
    return ''; // If libvirt is down, no VM appears to be defined.
  }
  if (!vm.defined) {
    return vm.host ? `Backups only, from ${vm.host}` : 'Backups only';
  }
  return (vm.running ? 'Active' : 'Shut off') + (vm.skip ? ', skipped by the nightly job' : '');
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 */
function row(status, vm) {
  const backUpNow = element('button', { class: 'back-up', 'aria-label': `Back up now: ${vm.vm}` }, 'Back up now');
  backUpNow.hidden = !vm.defined;
  backUpNow.onclick = () => reportFailure(backUp(vm));
  const restore = element('button', { class: 'restore', 'aria-label': `Restore ${vm.vm}` }, 'Restore');
  restore.disabled = vm.points.length === 0;
  restore.onclick = () => openRestore(status, vm);
  const notes = [vm.error ?? [], vm.warnings ?? []].flat().map(note => element('p', { class: 'hint' }, note));
  const isKnown = status.store.state !== 'unavailable';
  const state = vm.skip && vm.state === 'missing' ? 'skipped' : vm.state;
  const goodTime = vm.goodTime ? formatTime(vm.goodTime) : 'None';
  return element(
    'tr',
    { 'data-vm': vm.vm },
    element('th', { scope: 'row' }, element('strong', { class: 'name' }, vm.vm), element('p', { class: 'hint' }, describe(status, vm))),
    element('td', { class: 'health' }, badge(VM_STATES, isKnown ? state : 'unknown'), ...notes),
    element('td', { 'data-label': 'Last good backup' }, isKnown ? goodTime : ''),
    element('td', { class: 'points', 'data-label': 'Restore points' }, isKnown ? String(vm.points.length) : ''),
    element('td', {}, element('div', { class: 'actions' }, backUpNow, restore)),
  );
}

/**
 * @param {string} term
 * @param {(Node | string)[]} description
 */
function fact(term, ...description) {
  return element('div', {}, element('dt', {}, term), element('dd', {}, ...description));
}

/** @param {HostStatus} status */
function summary({ settings, lastRun, next, store }) {
  /** @param {string[]} keys */
  const list = (...keys) => keys.flatMap(key => settings[key] ?? []).join('\n') || 'None';
  const schedule = settings.timer ? list('time') : element('span', { class: 'badge warning' }, 'Not scheduled');
  const noRun = store.state === 'unavailable' ? 'Unknown' : 'None';
  return [
    fact('Last run', ...(lastRun ? [`${formatTime(lastRun.started)}  `, badge(RUN_STATES, lastRun.state)] : [noRun])),
    fact('Next run', next ? formatTime(next) : schedule),
    fact(store.encrypted ? 'Store (encrypted)' : 'Store', list('store')),
    fact('Off-site copies', list('mirror', 'push')),
    fact('Email', list('mail')),
  ];
}

/** @param {HostStatus} status */
export function showOverview(status) {
  // Rebuilding the table loses the keyboard focus and the selection.
  const visible = JSON.stringify({ ...status, lastRun: null, steps: null });
  if (visible !== shownStatus) {
    shownStatus = visible;
    find('tbody', '', table).replaceChildren(...status.vms.map(vm => row(status, vm)));
    updateBackupButtons();
  }
  find('dl', '#summary').replaceChildren(...summary(status));
  table.hidden = status.vms.length === 0;
  find('p', '#no-vms').hidden = !table.hidden;
}

find('button', '#open-settings').onclick = () => cockpit.location.go(['settings']);
jobEvents.addEventListener('change', () => updateBackupButtons());
taskEvents.addEventListener('task', () => updateBackupButtons());
taskEvents.addEventListener('exit', () => updateBackupButtons());
