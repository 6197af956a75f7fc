// The latest status of the host.

import { readStatus } from './intarsia.js';
import { messageOf, showProblems } from './problems.js';

/** @type {HostStatus | null} */
export let currentStatus = null;

/** Dispatches "change" after each successful refresh. */
export const statusEvents = new EventTarget();

/** @type {Promise<HostStatus | null>} */
let latest = Promise.resolve(null);
let isQueued = false;

async function load() {
  isQueued = false;
  try {
    currentStatus = await readStatus();
    showProblems('status', currentStatus.problems, currentStatus.warnings);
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
