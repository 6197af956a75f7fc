// Starts the page, and shows the view that its address names.

import { find } from './dom.js';
import { isJobRunning, refreshJob } from './job.js';
import { showOverview } from './overview.js';
import { reportFailure } from './problems.js';
import { openRestore } from './restore.js';
import { showSettings } from './settings.js';
import { currentStatus, refreshStatus, statusEvents } from './status.js';
import { refreshTasks, taskEvents } from './tasks.js';
import { followTheme } from './theme.js';
import { createLogDirectory } from './units.js';

const TASKS_INTERVAL_MILLIS = 5_000;
const PROGRESS_INTERVAL_MILLIS = 15_000;
const STATUS_INTERVAL_MILLIS = 60_000;

const loading = find('p', '#loading');
const overview = find('div', '#overview');
const settings = find('form', '#settings');

function render() {
  const status = currentStatus;
  if (!status) {
    return;
  }
  const isFirstView = overview.hidden && settings.hidden;
  if (isFirstView && status.store.state === 'new') {
    cockpit.location.replace(['settings']);
  }
  const { path, options } = cockpit.location;
  const [view, other] = path[0] === 'settings' ? [settings, overview] : [overview, settings];
  showOverview(status);
  if (view.hidden) {
    showSettings(status);
    view.hidden = false;
    other.hidden = true;
    find('main', '').scrollTo(0, 0);
    if (!isFirstView) {
      find('h1', '', view).focus();
    }
  }
  if (options.restore) {
    cockpit.location.replace([]);
    const vm = status.vms.find(each => each.uuid === options.restore || each.vm === options.restore);
    if (vm?.points.length) {
      openRestore(status, vm);
    }
  }
}

/**
 * Refreshes now, and then regularly while the page is visible.
 * @param {() => Promise<unknown>} refresh
 * @param {number} intervalMillis
 */
function poll(refresh, intervalMillis) {
  const refreshIfVisible = () => cockpit.hidden || refresh();
  setInterval(refreshIfVisible, intervalMillis);
  cockpit.addEventListener('visibilitychange', refreshIfVisible);
  return refresh();
}

async function start() {
  statusEvents.addEventListener('change', render);
  cockpit.addEventListener('locationchanged', render);
  taskEvents.addEventListener('exit', refreshStatus);
  await createLogDirectory();
  await Promise.all([
    poll(refreshTasks, TASKS_INTERVAL_MILLIS),
    poll(refreshJob, TASKS_INTERVAL_MILLIS),
    poll(async () => isJobRunning() && refreshStatus(), PROGRESS_INTERVAL_MILLIS),
    poll(async () => isJobRunning() || refreshStatus(), STATUS_INTERVAL_MILLIS),
  ]);
}

followTheme();

// Cockpit reloads the page when the user turns administrative access on or off.
const permission = cockpit.permission({ admin: true });
permission.addEventListener('changed', async () => {
  find('div', '#no-access').hidden = Boolean(permission.allowed);
  if (permission.allowed) {
    await reportFailure(start());
  }
  loading.hidden = true;
});
