// Saves and tests the settings.

import { reviewRetention } from './actions.js';
import { badge, element, find, showDialog, spinner } from './dom.js';
import { saveSettings, testSettings } from './intarsia.js';
import { messageOf, showProblems } from './problems.js';
import { changedSettings, conflictingKeys, fillFields, forgetEdits, hasEdits } from './settings-fields.js';
import { exchangeKeys } from './ssh.js';
import { refreshStatus } from './status.js';

/** @import { Badges } from './dom.js' */

/** @type {Badges} */
const CHECK_STATES = {
  ok: ['good', 'Passed'],
  warning: ['warning', 'Warning'],
  incomplete: ['warning', 'Incomplete'],
  failed: ['bad', 'Failed'],
  skipped: ['neutral', 'Skipped'],
};

const form = find('form', '#settings');
const fields = find('fieldset', '#fields');
const activity = find('p', '#settings-activity');
const errorBox = find('p', '#settings-error');
const results = find('section', '#results');

/** @param {HostStatus} status */
export function showSettings(status) {
  find('h1', '', form).textContent = status.store.state === 'new' ? 'Set up VM backups' : 'Backup settings';
  find('code', '#config').textContent = status.config;
  errorBox.hidden = true;
  results.hidden = true;
  fillFields(status);
}

/** @param {string} text */
function showActivity(text) {
  activity.replaceChildren(spinner(text));
  activity.scrollIntoView({ block: 'nearest' });
}

/** @param {string} key */
async function showRecoveryKey(key) {
  const dialog = find('dialog', '#recovery');
  const box = find('pre', '#recovery-key');
  dialog.oncancel = event => event.preventDefault();
  box.textContent = key;
  await showDialog(dialog);
  box.textContent = '';
}

/**
 * Has the browser confirm leaving the page until it is done, because a recovery key cannot be shown again.
 * @param {Settings} changes
 */
async function saveAndShowKey(changes) {
  window.onbeforeunload = event => event.preventDefault();
  try {
    return await saveSettings(changes, async result => {
      activity.replaceChildren();
      showProblems('action', [], result.warnings);
      if (result.recoveryKey) {
        await showRecoveryKey(result.recoveryKey);
      }
    });
  } finally {
    window.onbeforeunload = null;
  }
}

/** @param {string} [destination] the only SSH destination whose keys to show; by default, those that may need setting up */
async function save(destination) {
  showActivity('Saving…');
  const changes = changedSettings();
  const latest = Object.keys(changes).length > 0 ? await refreshStatus() : null;
  const conflicts = latest ? conflictingKeys(changes, latest.settings) : [];
  if (conflicts.length > 0) {
    throw new Error(`Nothing was saved, because these settings have been changed elsewhere: ${conflicts.join(', ')}. Reload the page to see them.`);
  }
  const result = await saveAndShowKey(changes);
  for (const ssh of result.ssh) {
    if (destination ? ssh.destination === destination : ssh.fingerprint || changes.push) {
      await exchangeKeys(ssh);
    }
  }
  showActivity('Saved. Reading the settings…');
  const status = await refreshStatus();
  if (status) {
    showSettings(status);
  }
  const inheritsMore = status?.notices.some(notice => notice.actions.some(({ action }) => action === 'review-retention'));
  if (inheritsMore && Object.keys(changes).some(key => /^(store|manual-days|keep-.*)$/.test(key))) {
    showActivity('Saved. Comparing the retention with that of the store…');
    await reviewRetention();
  }
}

/** @param {Check} check */
function checkItem({ check, status, message, remedy }) {
  const text = element('div', {}, element('strong', {}, check), element('p', {}, message));
  if (remedy) {
    text.append(element('p', {}, element('strong', {}, 'To fix this: '), remedy));
  }
  return element('li', { 'data-status': status }, badge(CHECK_STATES, status), text);
}

async function test() {
  showActivity('Saved. Testing the store, the destinations and the notifications…');
  find('ul', '#checks').replaceChildren(...(await testSettings()).map(checkItem));
  results.hidden = false;
  results.focus();
}

/**
 * Locks the form during an action.
 * @param {() => Promise<void>} action
 */
async function perform(action) {
  if (!form.reportValidity()) {
    return;
  }
  errorBox.hidden = true;
  results.hidden = true;
  find('ul', '#checks').replaceChildren();
  fields.disabled = true;
  form.setAttribute('aria-busy', 'true');
  try {
    await action();
  } catch (error) {
    errorBox.textContent = messageOf(error);
    errorBox.hidden = false;
    errorBox.focus();
  } finally {
    activity.replaceChildren();
    fields.disabled = false;
    form.removeAttribute('aria-busy');
  }
}

export function leaveSettings() {
  forgetEdits();
  cockpit.location.go([]);
}

async function confirmAndLeave() {
  if (hasEdits()) {
    const dialog = find('dialog', '#discard');
    dialog.returnValue = '';
    await showDialog(dialog);
    if (dialog.returnValue !== 'discard') {
      return;
    }
  }
  leaveSettings();
}

/** The browser's Back button cannot be stopped, so this returns to an edited form, and asks. */
export function returnToEdits() {
  const isEdited = !form.hidden && !fields.disabled && hasEdits();
  if (isEdited) {
    cockpit.location.go(['settings']);
    void confirmAndLeave();
  }
  return isEdited;
}

form.addEventListener('submit', event => {
  event.preventDefault();
  void perform(() => save().then(leaveSettings));
});
find('button', '#test').onclick = () => perform(() => save().then(test));
find('button', '#settings-close').onclick = confirmAndLeave;
find('div', '#push').onclick = ({ target }) => {
  if (target instanceof HTMLButtonElement && target.matches('.ssh')) {
    void perform(() => save(target.value));
  }
};
