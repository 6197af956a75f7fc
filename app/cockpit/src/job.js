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

export function isJobRunning() {
  return state === 'activating' || state === 'deactivating';
}

function show() {
  cancel.hidden = !isJobRunning();
  cancel.disabled = state === 'deactivating';
  // The store has no record of a run that could not open it.
  find('p', '#job-failed').hidden = state !== 'failed';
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

/** @param {'start' | 'stop'} verb */
async function control(verb) {
  await run(['systemctl', verb, '--no-block', SERVICE]);
  await refreshJob();
}

find('button', '#back-up-all').onclick = () => reportFailure(control('start'));
cancel.onclick = () => reportFailure(control('stop'));
find('button', '#open-log').onclick = () => cockpit.jump(`/system/services#/${SERVICE}`);
statusEvents.addEventListener('change', show);
