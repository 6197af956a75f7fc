// The page of one VM.

import { element, fact, find, rebuild, spinner } from './dom.js';
import { deletedRow, pointRow } from './points.js';
import { describe, health, lastGood, vmButtons } from './vm.js';

const PAGE_ROWS = 100;

const view = find('div', '#vm');
const table = find('table', '#points');
const more = find('button', '#more-points');
const deletedCard = find('section', '#deleted');
let maxRows = PAGE_ROWS;

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 */
function facts(status, vm) {
  return [
    fact('Status', element('div', { class: 'health' }, ...health(status, vm))),
    fact('VM', describe(vm) || 'Unknown'),
    fact('Last good backup', lastGood(status, vm)),
    fact('UUID', vm.uuid),
  ];
}

/** @param {HostStatus | null} status */
function whyEmpty(status) {
  if (!status) {
    return spinner('Loading…');
  }
  if (status.store.state === 'unavailable') {
    return 'The restore points cannot be listed while the store is unavailable.';
  }
  return status.vms.length > 0 ? 'This VM has no restore points.' : 'Neither this host nor the store has this VM.';
}

/** @param {HostStatus | null} status of this VM alone */
function showPoints(status) {
  const vm = status?.vms[0];
  const empty = find('p', '#no-points');
  table.hidden = !vm?.points.length;
  empty.hidden = !table.hidden;
  empty.replaceChildren(whyEmpty(status));
  deletedCard.hidden = !vm?.deleted.length;
  more.hidden = !vm || vm.points.length <= maxRows;
  more.onclick = () => {
    maxRows += PAGE_ROWS;
    showPoints(status);
  };
  if (status && vm) {
    const inputs = [vm, status.storeArguments, status.connect, status.copies, maxRows];
    rebuild(find('tbody', '', table), inputs, () => vm.points.slice(0, maxRows).map(point => pointRow(status, vm, point)));
    rebuild(find('tbody', '', deletedCard), inputs, () => vm.deleted.map(point => deletedRow(status, point)));
  }
}

/**
 * @param {HostStatus} status
 * @param {string} uuid
 * @param {HostStatus | null} vmStatus with the restore points; null until they have been read
 */
export function showVm(status, uuid, vmStatus) {
  const vm = vmStatus ? vmStatus.vms[0] : status.vms.find(each => each.uuid === uuid);
  find('h1', '', view).textContent = vm?.vm ?? uuid;
  find('section', '#vm-state').hidden = !vm;
  rebuild(find('div', '#vm-buttons'), [vm], () => (vm ? vmButtons(vm) : []));
  rebuild(find('dl', '', view), [vm, status.store.state], () => (vm ? facts(status, vm) : []));
  showPoints(vmStatus);
}

find('button', '#vm-close').onclick = () => cockpit.location.go([]);
