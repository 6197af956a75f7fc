// Starts the page, and shows the view that its address names.

import { remedyButton } from './actions.js';
import { find, focusHeading } from './dom.js';
import { isJobRunning, refreshJob } from './job.js';
import { showOverview } from './overview.js';
import { reportFailure, showRemedies } from './problems.js';
import './recover-dialog.js';
import './recover.js';
import { returnToEdits, showSettings } from './settings.js';
import { currentStatus, refreshStatus, statusEvents, watchVm } from './status.js';
import { refreshTasks, taskEvents } from './tasks.js';
import { followTheme } from './theme.js';
import { createLogDirectory } from './units.js';
import { showVm } from './vm-page.js';
import { restoreVm } from './vm.js';

const TASKS_INTERVAL_MILLIS = 5_000;
const PROGRESS_INTERVAL_MILLIS = 15_000;
const STATUS_INTERVAL_MILLIS = 60_000;

const loading = find('p', '#loading');
const overview = find('div', '#overview');
const settings = find('form', '#settings');
const vmPage = find('div', '#vm');
const views = [overview, settings, vmPage];

/** @param {HTMLElement} view */
function switchTo(view) {
  for (const each of views) {
    each.hidden = each !== view;
  }
  if (view !== settings) {
    find('header', '', view).after(find('div', '#tasks'), find('div', '#finished-tasks'));
  }
  find('main', '').scrollTo(0, 0);
}

function render() {
  const status = currentStatus;
  if (!status) {
    return;
  }
  const isFirstView = views.every(each => each.hidden);
  if (isFirstView && status.store.state === 'new') {
    cockpit.location.replace(['settings']);
  }
  const { path, options } = cockpit.location;
  const uuid = path[0] === 'vm' ? path[1] : undefined;
  const view = uuid ? vmPage : path[0] === 'settings' ? settings : overview;
  if (view !== settings && returnToEdits()) {
    return;
  }
  const vmStatus = watchVm(uuid);
  showRemedies(new Map(status.notices.map(notice => [notice.message, notice.actions.map(each => remedyButton(each, notice))])));
  if (uuid) {
    showVm(status, uuid, vmStatus);
  } else {
    showOverview(status);
  }
  if (view.hidden) {
    showSettings(status);
    switchTo(view);
    if (!isFirstView) {
      focusHeading();
    }
  }
  if (options.restore) {
    cockpit.location.replace([]);
    void reportFailure(restoreVm(String(options.restore)));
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
