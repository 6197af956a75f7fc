// Asks for a mirror and its key, and begins a recovery.

import { find, spinner } from './dom.js';
import { saveSettings } from './intarsia.js';
import { messageOf, showProblems } from './problems.js';
import { leaveSettings } from './settings.js';
import { currentStatus, refreshStatus, statusEvents } from './status.js';

const offer = find('div', '#recover-offer');
const dialog = find('dialog', '#recover-dialog');
const form = find('form', '', dialog);
const fields = find('fieldset', '', form);
const mirror = find('input', '#recover-mirror');
const key = find('input', '#recover-key');
const store = find('input', '#recover-store');
const activity = find('p', '#recover-activity');
const errorBox = find('p', '#recover-error');

async function begin() {
  errorBox.hidden = true;
  fields.disabled = true;
  activity.replaceChildren(spinner('Opening the mirror…'));
  try {
    const result = await saveSettings({ 'recover-from': mirror.value, 'recovery-key': key.value, store: store.value });
    await refreshStatus();
    dialog.close();
    leaveSettings();
    showProblems('action', [], result.warnings);
  } catch (error) {
    errorBox.textContent = messageOf(error);
    errorBox.hidden = false;
    errorBox.focus();
  } finally {
    activity.replaceChildren();
    fields.disabled = false;
  }
}

statusEvents.addEventListener('change', () => {
  offer.hidden = currentStatus?.store.state === 'ready' || Boolean(currentStatus?.recovery);
});
find('button', '', offer).onclick = () => {
  mirror.value = String([currentStatus?.settings.mirror].flat()[0] ?? '');
  store.value = String(currentStatus?.settings.store ?? '');
  errorBox.hidden = true;
  dialog.showModal();
};
find('button', '#recover-close').onclick = () => dialog.close();
dialog.addEventListener('cancel', event => fields.disabled && event.preventDefault());
dialog.onclose = () => form.reset(); // forgets the key
form.addEventListener('submit', event => {
  event.preventDefault();
  void begin();
});
