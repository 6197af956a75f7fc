// Buttons that run commands, including the remedies that the status offers.

import { element, find, showDialog } from './dom.js';
import { sentence } from './format.js';
import { planJob, runChange } from './intarsia.js';
import { isJobRunning, jobEvents } from './job.js';
import { reportFailure, showProblems } from './problems.js';
import { describeNarrowing } from './retention.js';
import { currentStatus, refreshStatus } from './status.js';
import { isRunning, launch, taskEvents } from './tasks.js';

/** @type {Record<string, string>} The actions that need confirmation. */
const CONSEQUENCES = {
  adopt: 'The disks on this host become the newest backup, and this host backs up the VM from now on. Continue only if the VM no longer runs elsewhere.',
  retire: 'The nightly job stops expecting backups of this VM. Its restore points remain until you delete them.',
  skip: 'The nightly job on this host no longer backs up this VM. Its restore points remain. You can include it again in the settings.',
  'remove-settings': 'The settings of this VM are removed. Its restore points remain.',
};

/** Backups share the nightly job's lock, so only one can run. */
function isLocked() {
  return isRunning('backup') || isJobRunning();
}

function updateBackupButtons(disabled = isLocked()) {
  document.querySelectorAll('#back-up-all, .back-up, .adopt').forEach(button => button.toggleAttribute('disabled', disabled));
}

/**
 * A button that ignores clicks until its action has ended. Disabling it would lose the keyboard focus.
 * @param {string} classes
 * @param {string} label
 * @param {string} subject
 * @param {() => unknown} action
 */
export function actionButton(classes, label, subject, action) {
  const button = element('button', { class: classes, 'aria-label': `${label}: ${subject}` }, label);
  button.onclick = async () => {
    if (!button.hasAttribute('aria-busy')) {
      button.setAttribute('aria-busy', 'true');
      await reportFailure(Promise.resolve().then(action));
      button.removeAttribute('aria-busy');
    }
  };
  return button;
}

/**
 * @param {string} label of the button that confirms
 * @param {string} subject
 * @param {string} consequence
 * @param {'primary' | 'danger'} style
 */
export async function isConfirmed(label, subject, consequence, style = 'primary') {
  const dialog = find('dialog', '#confirm');
  const submit = find('button', '#confirm-submit');
  find('h2', '', dialog).textContent = subject ? `${label} ${subject}?` : `${label}?`;
  find('p', '', dialog).textContent = consequence;
  submit.textContent = label;
  submit.className = style;
  dialog.returnValue = '';
  await showDialog(dialog);
  return dialog.returnValue === submit.value;
}

/**
 * Runs a short command, and waits until the page shows its effect.
 * @param {string[]} words
 */
export async function applyChange(words) {
  const { warnings = [] } = await runChange(words).finally(refreshStatus);
  // The status's own warnings must disappear with their causes.
  const own = warnings.filter(warning => !currentStatus?.warnings?.includes(warning));
  showProblems('action', [], own);
  if (own.length > 0) {
    find('main', '').scrollTo(0, 0);
  }
}

/** Shows what the settings alone would remove, and lets them replace the inherited retention. */
export async function reviewRetention() {
  const { inherited, errors } = await planJob();
  if (!inherited) {
    showProblems('action', errors);
    await refreshStatus();
  } else if (await isConfirmed('Keep fewer backups', '', describeNarrowing(inherited.changes), 'danger')) {
    await applyChange(['nightly', `--set=replace-retention=${inherited.ids.join(',')}`]);
  }
}

/**
 * @param {string} name
 * @param {string[]} words
 */
async function backUp(name, words) {
  updateBackupButtons(true);
  try {
    await launch('backup', `Backup of ${name}`, words);
  } catch (error) {
    updateBackupButtons();
    throw error;
  }
}

/**
 * @param {Remedy} remedy
 * @param {Vm | Notice} target
 */
export function remedyButton({ action, label, arguments: words }, target) {
  const name = 'vm' in target ? target.vm : '';
  const reason = 'message' in target ? sentence(target.message) : '';
  const isBackup = action === 'back-up' || action === 'adopt';
  const consequence = CONSEQUENCES[action];
  const button = actionButton(`${action} modifies`, label, name || reason, async () => {
    if (action === 'review-retention') {
      await reviewRetention();
    } else if (!consequence || (await isConfirmed(label, name, `${reason}\n\n${consequence}`.trim()))) {
      await (isBackup ? backUp(name, words) : applyChange(words));
    }
  });
  button.disabled = isBackup && isLocked();
  return button;
}

jobEvents.addEventListener('change', () => updateBackupButtons());
taskEvents.addEventListener('task', () => updateBackupButtons());
taskEvents.addEventListener('exit', () => updateBackupButtons());
