// The steps of a recovery. They follow from the host's status and tasks, so any session can continue.

import { find } from './dom.js';
import { saveSettings } from './intarsia.js';
import { startJob } from './job.js';
import { reportFailure, showProblems } from './problems.js';
import { currentStatus, refreshStatus, statusEvents } from './status.js';
import { isRunning, launch, taskEvents } from './tasks.js';

const card = find('section', '#recover');
const download = find('button', '#recover-download');
const verify = find('button', '#recover-verify');
const isOldHostOff = find('input', '#recover-confirm');
const resume = find('button', '#recover-resume');
const abandon = find('button', '#recover-abandon');

let isWaiting = false;

/** @param {Settings} settings */
function retention(settings) {
  const rules = ['last', 'hourly', 'daily', 'weekly', 'monthly', 'yearly'].filter(rule => Number(settings[`keep-${rule}`]));
  return rules.map(rule => `${settings[`keep-${rule}`]} ${rule}`).join(', ') || 'all';
}

function show() {
  card.hidden = !currentStatus?.recovery;
  document.body.classList.toggle('recovering', !card.hidden);
  if (!currentStatus?.recovery) {
    return;
  }
  const { recovery, settings } = currentStatus;
  const isBusy = isWaiting || isRunning('recovery');
  find('span', '#recover-source').textContent = recovery.mirror;
  find('code', '#recover-target').textContent = String(settings.store);
  find('span', '#recover-retention').textContent = retention(settings);
  find('div', '#recover-downloaded').hidden = !recovery.downloaded;
  download.hidden = abandon.hidden = recovery.downloaded;
  download.disabled = verify.disabled = abandon.disabled = isBusy;
  isOldHostOff.disabled = !recovery.downloaded;
  // The job's update could delete what a restore is still reading from the mirror.
  resume.disabled = isBusy || isRunning('restore') || !recovery.downloaded || !isOldHostOff.checked;
}

/**
 * @param {HTMLButtonElement} button
 * @param {(status: HostStatus, recovery: Recovery) => Promise<unknown>} action
 */
function onClick(button, action) {
  button.onclick = async () => {
    if (currentStatus?.recovery) {
      isWaiting = true;
      show();
      await reportFailure(action(currentStatus, currentStatus.recovery).finally(refreshStatus));
      isWaiting = false;
      show();
    }
  };
}

/** @param {Settings} changes */
async function end(changes) {
  const result = await saveSettings({ ...changes, 'recover-from': '' });
  showProblems('action', [], result.warnings);
}

onClick(download, (_, recovery) => launch('recovery', `Download of ${recovery.mirror}`, recovery.arguments));
onClick(verify, status => launch('recovery', 'Verification of the store', [...status.storeArguments, 'verify']));
onClick(resume, async ({ settings }) => {
  await end({ mirror: [...new Set([settings['recover-from'], settings.mirror].flat().map(String))], timer: true });
  await startJob();
});
onClick(abandon, async () => {
  await end({});
  await refreshStatus();
  cockpit.location.go(['settings']);
});
isOldHostOff.onchange = show;
statusEvents.addEventListener('change', show);
taskEvents.addEventListener('task', show);
taskEvents.addEventListener('exit', show);
