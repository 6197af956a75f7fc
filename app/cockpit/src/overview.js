// The table of VMs. Those that need attention come first.

import { element, find, rebuild } from './dom.js';
import { count, formatAge } from './format.js';
import { showSummary } from './summary.js';
import { describe, health, lastGood, stateBadge, vmButtons } from './vm.js';

/** Keeps the first layout short on a host with many VMs. */
const PAGE_ROWS = 50;
const NAMES = new Intl.Collator(undefined, { numeric: true });

const table = find('table', '#vms');
const filter = find('input', '#vm-filter');
const showAll = find('button', '#all-vms');
let maxRows = PAGE_ROWS;

/** @param {Vm} vm */
function rank(vm) {
  return vm.attention ? 0 : vm.stage === 'retired' ? 2 : 1;
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 */
function matchesFilter(status, vm) {
  const wanted = filter.value.trim().toLowerCase();
  if (!wanted || wanted === vm.uuid) {
    return true;
  }
  const text = `${vm.vm} ${describe(vm)} ${stateBadge(status, vm).textContent}`.toLowerCase();
  return wanted.split(/\s+/).every(word => text.includes(word));
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 */
function row(status, vm) {
  const name = element('button', { class: 'name link' }, vm.vm);
  name.onclick = () => cockpit.location.go(['vm', vm.uuid]);
  return element(
    'tr',
    { 'data-vm': vm.vm, 'data-key': vm.uuid },
    element('th', { scope: 'row' }, name, ' ', element('span', { class: 'hint' }, describe(vm))),
    element('td', { class: 'health' }, ...health(status, vm)),
    element('td', { 'data-label': 'Last good backup', title: lastGood(status, vm) }, lastGood(status, vm, formatAge)),
    element('td', { class: 'points', 'data-label': 'Restore points' }, status.store.state === 'unavailable' ? '–' : String(vm.pointCount)),
    element('td', {}, element('div', { class: 'actions' }, ...vmButtons(vm))),
  );
}

/** @param {HostStatus} status */
function showTable(status) {
  const matches = status.vms.filter(vm => matchesFilter(status, vm)).sort((a, b) => rank(a) - rank(b) || NAMES.compare(a.vm, b.vm));
  const shown = matches.filter((vm, index) => vm.attention || index < maxRows);
  const ages = shown.map(vm => lastGood(status, vm, formatAge));
  rebuild(find('tbody', '', table), [status.store.state, shown, ages], () => shown.map(vm => row(status, vm)));
  table.hidden = shown.length === 0;
  showAll.hidden = shown.length === matches.length;
  showAll.textContent = `Show all ${matches.length} VMs`;
  find('p', '#no-vms').hidden = status.vms.length > 0;
  find('p', '#no-match').hidden = status.vms.length === 0 || shown.length > 0;
}

/** @param {HostStatus} status */
export function showOverview(status) {
  showSummary(status);
  showTable(status);
  const urgent = status.vms.filter(vm => vm.attention).length;
  const attention = find('span', '#attention');
  attention.hidden = urgent === 0;
  attention.textContent = `${urgent} ${urgent === 1 ? 'needs' : 'need'} attention`;
  find('span', '#vm-count').textContent = count(status.vms.length, 'VM');
  filter.oninput = () => showTable(status);
  showAll.onclick = () => {
    maxRows = Infinity;
    showTable(status);
  };
}

find('button', '#open-settings').onclick = () => cockpit.location.go(['settings']);
