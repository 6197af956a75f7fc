// The latest status of the host.

import { readStatus, readVmStatus } from './intarsia.js';
import { messageOf, showProblems } from './problems.js';

/** @type {HostStatus | null} */
export let currentStatus = null;

/** @type {{ uuid: string, status: HostStatus | null } | null} */
let watched = null;

/** Dispatches "change" after each successful refresh. */
export const statusEvents = new EventTarget();

/** @type {Promise<HostStatus | null>} */
let latest = Promise.resolve(null);
let isQueued = false;

async function load() {
  isQueued = false;
  try {
    const vm = watched;
    const [status, vmStatus] = await Promise.all([readStatus(), vm && readVmStatus(vm.uuid)]);
    currentStatus = status;
    if (vm) {
      vm.status = vmStatus;
    }
    showProblems('status', [...status.problems, ...(vmStatus?.problems ?? [])], status.warnings);
    statusEvents.dispatchEvent(new Event('change'));
    return currentStatus;
  } catch (error) {
    showProblems('status', [messageOf(error)]);
    return null;
  }
}

/** Returns a status that was read after this call, or null after showing the error. Only one command runs at a time. */
export function refreshStatus() {
  if (!isQueued) {
    isQueued = true;
    latest = latest.then(load);
  }
  return latest;
}

/**
 * Chooses the VM whose restore points each refresh reads, and returns its status once that has been read.
 * @param {string | undefined} uuid
 */
export function watchVm(uuid) {
  if (!uuid) {
    watched = null;
  } else if (uuid !== watched?.uuid) {
    watched = { uuid, status: null };
    void refreshStatus();
  }
  return watched?.status ?? null;
}
