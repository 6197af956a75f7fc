// The restore dialog. It starts only the command whose dry run it shows.

import { alertBox, element, find, formatTime, spinner } from './dom.js';
import { openFiles } from './files.js';
import { planRestore, restoreCommand } from './intarsia.js';
import { mayBecomeKey, requireNoKey } from './key-guard.js';
import { messageOf, reportFailure } from './problems.js';
import { launch } from './tasks.js';

const TYPING_DELAY_MILLIS = 400;
const LIBVIRT_DIRECTORY = '/var/lib/libvirt/images';

const dialog = find('dialog', '#restore');
const form = find('form', '', dialog);
const point = find('select', '#restore-point');
const replace = find('input', '#restore-replace');
const name = find('input', '#restore-name');
const directory = find('input', '#restore-directory');
const networks = find('input', '#restore-networks');
const start = find('input', '#restore-start');
const originalGone = find('input', '#restore-original-gone');
const decrypted = find('input', '#restore-decrypted');
const planBox = find('div', '#restore-plan');
const confirmation = find('input', '#restore-confirm');
const submit = find('button', '#restore-submit');
const retry = find('button', '#restore-retry');

/** @type {{ plan: RestorePlan, title: string, words: string[] } | null} */
let ready = null;
let latestRequest = 0;
let vmUuid = '';

/** @param {HostStatus} status */
function readsMirror(status) {
  return status.recovery?.downloaded === false;
}

/** @param {HostStatus} status */
function chosenOptions(status) {
  if (replace.checked) {
    return ['--replace', `--name=${vmUuid}`];
  }
  return [
    // A VM need not wait for a slow download of its disks.
    `${readsMirror(status) && start.checked ? '--move-to' : '--copy'}=${directory.value || directory.placeholder}`,
    ...networks.value.split(',').map(pair => pair.trim()).filter(Boolean).map(pair => `--network=${pair}`),
    ...(name.value ? [`--name=${name.value}`] : []),
    ...(start.checked ? [] : ['--no-start']),
    ...(originalGone.checked ? ['--original-gone'] : []),
    ...(decrypted.checked ? ['--decrypted'] : []),
  ];
}

function updateControls() {
  find('div', '#restore-new-options').hidden = replace.checked;
  find('label', '#restore-confirmation').hidden = !ready?.plan.replace;
  find('strong', '#restore-expected').textContent = ready?.plan.vm ?? '';
  submit.textContent = replace.checked ? 'Roll back' : 'Restore';
  submit.className = replace.checked ? 'danger' : 'primary';
  submit.disabled = !ready || (ready.plan.replace && confirmation.value !== ready.plan.vm);
}

/**
 * @param {'loading' | 'ready' | 'refused'} state
 * @param {Node[]} content
 */
function showPlan(state, ...content) {
  planBox.dataset.state = state;
  planBox.replaceChildren(...content);
  retry.hidden = state !== 'refused';
  updateControls();
}

/** @param {RestorePlan} plan */
function describePlan(plan) {
  const steps = element('ul', {}, ...plan.plan.map(step => element('li', {}, step)));
  return [
    element('div', { class: `alert ${plan.replace ? 'warning' : 'info'}` }, element('h3', {}, 'What will happen'), steps),
    ...(plan.warnings ?? []).map(warning => alertBox('warning', warning)),
  ];
}

/**
 * @param {HostStatus} status
 * @param {boolean} isTypingDone
 */
async function requestPlan(status, isTypingDone) {
  const request = ++latestRequest;
  const isCurrent = () => request === latestRequest && dialog.open;
  ready = null;
  showPlan('loading', spinner('Checking the backup…'));
  await new Promise(resolve => setTimeout(resolve, TYPING_DELAY_MILLIS));
  if (!isCurrent()) {
    return;
  }
  const typed = replace.checked ? [] : [name.value, directory.value, networks.value];
  if (!isTypingDone && typed.some(mayBecomeKey)) {
    showPlan('refused', alertBox('info', 'When you have finished typing, click Check again.'));
    return;
  }
  const version = point.value;
  const options = chosenOptions(status);
  try {
    typed.forEach(requireNoKey);
    const plan = await planRestore(status, version, options);
    if (!isCurrent()) {
      return;
    }
    if (!directory.value && plan.suggestedDirectory && plan.suggestedDirectory !== directory.placeholder) {
      directory.placeholder = plan.suggestedDirectory;
      await requestPlan(status, isTypingDone);
    } else {
      // The plan names shared disks, so the typed name confirms them too.
      const consent = plan.disks.some(disk => disk.shared) ? ['--yes'] : [];
      const title = plan.replace ? `Rollback of ${plan.vm} to ${version}` : `Restore of ${version} as ${plan.vm}`;
      ready = { plan, title, words: restoreCommand(status, version, [...options, ...consent]) };
      showPlan('ready', ...describePlan(plan));
    }
  } catch (error) {
    if (isCurrent()) {
      showPlan('refused', alertBox('bad', messageOf(error)));
    }
  }
}

/** @param {RestorePoint} restorePoint */
function pointOption({ version, time, damaged, safety, comment }) {
  const notes = [damaged && 'damaged', safety && 'before a rollback', version, comment].filter(Boolean);
  return new Option(`${formatTime(time)} (${notes.join(', ')})`, version);
}

/**
 * @param {HostStatus} status
 * @param {Vm} vm
 * @param {RestorePoint} [selected]
 */
export function openRestore(status, vm, selected) {
  form.reset();
  vmUuid = vm.uuid;
  directory.placeholder = LIBVIRT_DIRECTORY;
  find('h2', '#restore-title').textContent = `Restore ${vm.vm}`;
  point.replaceChildren(...vm.points.map(pointOption));
  point.selectedIndex = Math.max(0, vm.points.findIndex(each => (selected ? each === selected : !each.damaged && !each.safety)));
  replace.disabled = !vm.defined || readsMirror(status);
  find('div', '#restore-networks-field').hidden = vm.defined;
  const check = () => requestPlan(status, false);
  find('div', '#restore-options').oninput = check;
  point.onchange = check;
  retry.onclick = () => requestPlan(status, true);
  find('button', '#restore-files').onclick = () => {
    const chosen = vm.points.find(each => each.version === point.value);
    if (chosen) {
      dialog.close();
      openFiles(status, vm.vm, chosen);
    }
  };
  dialog.showModal();
  void check();
}

confirmation.oninput = updateControls;
find('button', '#restore-close').onclick = () => dialog.close();
form.addEventListener('submit', event => {
  event.preventDefault();
  if (ready && !submit.disabled) {
    dialog.close();
    void reportFailure(launch(ready.plan.replace ? 'rollback' : 'restore', ready.title, ready.words));
  }
});
