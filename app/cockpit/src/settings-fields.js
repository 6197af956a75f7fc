// Converts between the settings and the fields of their form. A field's name is its key for `nightly --set`.

import { element, find } from './dom.js';

const form = find('form', '#settings');
const store = find('input', '#store');
const encrypt = find('input', '#encrypt');
const plain = find('input', '#plain');
const mail = find('input', '#mail');

const DESTINATIONS = { mirror: 'Mirror', push: 'Other store' };

/** @type {Settings} */
let saved = {};

/** @type {Settings} The host's settings when the form was filled. */
let original = {};

/** The fields as they were first shown, including the proposals for a new host. */
let shown = '';

/**
 * @param {Settings[string] | undefined} one
 * @param {Settings[string] | undefined} other
 */
function differ(one, other) {
  return JSON.stringify(one) !== JSON.stringify(other);
}

function namedFields() {
  return [...form.querySelectorAll('input'), ...form.querySelectorAll('select')].filter(field => field.name);
}

/**
 * @param {HTMLElement} field
 * @returns {field is HTMLInputElement & { type: 'checkbox' }}
 */
function isCheckbox(field) {
  return field.matches('[type=checkbox]');
}

/** @param {string} id */
function inputsIn(id) {
  return [...find('div', `#${id}`).querySelectorAll('input')];
}

/** @param {string[]} values */
function nonEmpty(values) {
  return values.map(value => value.trim()).filter(Boolean);
}

/** @param {Settings[string] | undefined} value */
function listOf(value) {
  return Array.isArray(value) ? value : [];
}

/**
 * @param {string} key
 * @param {string} label
 * @param {string} address
 */
function addDestination(key, label, address) {
  const input = element('input', { 'aria-label': label, value: address });
  const keys = element('button', { type: 'button', class: 'ssh' }, 'Save and show keys');
  const remove = element('button', { type: 'button', class: 'remove link' }, 'Remove');
  const row = element('div', { class: 'actions' }, input, keys, remove);
  const update = () => {
    keys.value = input.value.trim();
    keys.hidden = key !== 'push' || !keys.value.startsWith('ssh://');
    remove.setAttribute('aria-label', `Remove ${input.value}`);
  };
  update();
  input.oninput = update;
  remove.onclick = () => {
    row.remove();
    find('button', `#add-${key}`).focus();
  };
  find('div', `#${key}`).append(row);
  return input;
}

/** @param {Vm} vm */
function vmChoice(vm) {
  const input = element('input', { type: 'checkbox', 'data-vm': vm.vm });
  input.checked = !vm.skip;
  return element('label', { class: 'choice' }, input, vm.vm);
}

function readFields() {
  /** @type {Settings} */
  const settings = { mail: nonEmpty(mail.value.split(',')) };
  if (encrypt.checked || plain.checked) {
    settings.encrypt = encrypt.checked;
  }
  for (const field of namedFields()) {
    const text = field.type === 'password' ? field.value : field.value.trim();
    settings[field.name] = isCheckbox(field) ? field.checked : text;
  }
  for (const key of Object.keys(DESTINATIONS)) {
    settings[key] = nonEmpty(inputsIn(key).map(input => input.value));
  }
  for (const input of inputsIn('included')) {
    settings[`vm.${input.dataset.vm}.skip`] = !input.checked;
  }
  return settings;
}

/** Returns only what the user has changed, so that saving does not undo someone else's edits. */
export function changedSettings() {
  return Object.fromEntries(Object.entries(readFields()).filter(([key, value]) => differ(value, saved[key])));
}

/**
 * Returns the changed settings that someone else has meanwhile given another value.
 * @param {Settings} changes
 * @param {Settings} current
 */
export function conflictingKeys(changes, current) {
  return Object.keys(changes).filter(key => differ(current[key], original[key]) && differ(current[key], changes[key]));
}

/** @param {HostStatus} status */
export function fillFields(status) {
  const { settings } = status;
  const isNew = status.store.state === 'new';
  for (const field of namedFields()) {
    if (isCheckbox(field)) {
      field.checked = settings[field.name] === true;
    } else {
      field.value = String(settings[field.name] ?? '');
    }
  }
  mail.value = listOf(settings.mail).join(', ');
  find('input', '#smtp-password').placeholder = settings['smtp-password-file'] ? 'Unchanged' : 'Optional';
  for (const [key, label] of Object.entries(DESTINATIONS)) {
    find('div', `#${key}`).replaceChildren();
    listOf(settings[key]).forEach(address => addDestination(key, label, address));
  }
  const vms = status.vms.filter(vm => vm.defined);
  find('div', '#included').replaceChildren(...vms.map(vmChoice));
  find('div', '#included-field').hidden = vms.length === 0;

  const offerEncryption = () => {
    const isOffered = isNew || store.value !== settings.store;
    find('label', '#encrypt-choice').hidden = !isOffered;
    encrypt.checked &&= isOffered;
  };
  encrypt.checked = false;
  plain.checked = false;
  find('label', '#plain-choice').hidden = status.store.encrypted;
  offerEncryption();
  store.oninput = offerEncryption;

  original = settings;
  saved = readFields();
  if (isNew) {
    delete saved.store;
    find('input', '#enabled').checked = true;
  }
  forgetEdits();
}

export function forgetEdits() {
  shown = JSON.stringify(readFields());
}

export function hasEdits() {
  return JSON.stringify(readFields()) !== shown;
}

for (const [key, label] of Object.entries(DESTINATIONS)) {
  find('button', `#add-${key}`).onclick = () => addDestination(key, label, '').focus();
}
