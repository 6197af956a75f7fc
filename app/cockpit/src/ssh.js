// The dialog that exchanges keys with an SSH destination.

import { find, showDialog } from './dom.js';
import { saveSettings } from './intarsia.js';
import { messageOf } from './problems.js';

const accept = find('button', '#ssh-accept');
const accepted = find('p', '#ssh-known');
const errorBox = find('p', '#ssh-error');

/** Settles when the host key that the user has accepted is saved. */
let saving = Promise.resolve();

/** @param {SshDestination} ssh */
function show(ssh) {
  find('code', '#ssh-destination').textContent = ssh.destination;
  find('pre', '#ssh-fingerprint').textContent = ssh.fingerprint;
  find('pre', '#ssh-init').textContent = ssh.init;
  find('pre', '#ssh-line').textContent = ssh.authorizedKeys;
  find('div', '#ssh-unknown').hidden = !ssh.fingerprint;
  find('div', '#ssh-remote').hidden = !ssh.authorizedKeys;
  accepted.hidden = Boolean(ssh.fingerprint ?? ssh.error);
  errorBox.textContent = ssh.error;
  errorBox.hidden = !ssh.error;
  accept.disabled = false;
  accept.onclick = () => {
    saving = acceptHostKey(ssh);
  };
}

/** @param {SshDestination} ssh */
async function acceptHostKey(ssh) {
  accept.disabled = true;
  try {
    const result = await saveSettings({ 'host-key': ssh.fingerprint ?? '' });
    show(result.ssh.find(each => each.destination === ssh.destination) ?? ssh);
    accepted.focus();
  } catch (error) {
    show({ ...ssh, error: messageOf(error) });
  }
}

/** @param {SshDestination} ssh */
export async function exchangeKeys(ssh) {
  show(ssh);
  await showDialog(find('dialog', '#ssh'));
  await saving;
}
