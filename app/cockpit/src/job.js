// Starts, follows and cancels the nightly job's service, whether the timer or a user has started it.

import { element, find, spinner } from './dom.js';
import { messageOf, reportFailure, showProblems } from './problems.js';
import { run } from './process.js';
import { currentStatus, refreshStatus, statusEvents } from './status.js';

const SERVICE = 'intarsia-backup.service';

const cancel = find('button', '#cancel-job');

/** Dispatches "change" when the service's state has changed. */
export const jobEvents = new EventTarget();

/** The service's ActiveState. A oneshot service is "activating" while it runs. */
let state = '';
let isCancelling = false;

export function isJobRunning() {
  return state === 'activating' || state === 'deactivating';
}

function show() {
  cancel.hidden = !isJobRunning();
  cancel.disabled = isCancelling || state === 'deactivating';
  // Only systemd knows of a run that could not start.
  find('p', '#job-failed').hidden = isCancelling || state !== 'failed';
  const areFromEarlierRun = isJobRunning() && currentStatus?.lastRun?.state !== 'running';
  const steps = areFromEarlierRun ? [] : (currentStatus?.steps ?? []);
  const box = find('div', '#job-steps');
  box.replaceChildren(...steps.map(step => element('p', {}, step)));
  if (isJobRunning()) {
    box.prepend(spinner(cancel.disabled ? 'Stopping…' : 'Running…'));
  }
  box.hidden = !box.hasChildNodes();
}

export async function refreshJob() {
  try {
    const latest = (await run(['systemctl', 'show', '--value', '--property=ActiveState', SERVICE])).trim();
    showProblems('job', []);
    if (latest !== state) {
      if (state) {
        void refreshStatus();
      }
      state = latest;
      show();
      jobEvents.dispatchEvent(new Event('change'));
    }
  } catch (error) {
    showProblems('job', [messageOf(error)]);
  }
}

export async function startJob() {
  await run(['systemctl', 'start', '--no-block', SERVICE]);
  await refreshJob();
  void refreshStatus(); // A short run may have ended already.
}

async function cancelJob() {
  isCancelling = true;
  show();
  try {
    await run(['systemctl', 'stop', SERVICE]);
    await refreshJob();
    if (state === 'failed') {
      // Otherwise, Cockpit would mark Services with an error.
      await run(['systemctl', 'reset-failed', SERVICE]);
      await refreshJob();
    }
  } finally {
    isCancelling = false;
    show();
  }
}

find('button', '#back-up-all').onclick = () => reportFailure(startJob());
cancel.onclick = () => reportFailure(cancelJob());
find('button', '#open-log').onclick = () => cockpit.jump(`/system/services#/${SERVICE}`);
statusEvents.addEventListener('change', show);
