// The alerts at the top of the page.

import { alertBox, find, rebuild } from './dom.js';
import { sentence } from './format.js';

const container = find('div', '#problems');

/** @type {Map<string, { errors: string[], warnings: string[] }>} */
const bySource = new Map();

/** @type {Map<string, HTMLButtonElement[]>} */
let remedies = new Map();

/**
 * @param {'bad' | 'warning'} tone
 * @param {string} text
 */
function alertWithRemedies(tone, text) {
  const box = alertBox(tone, sentence(text));
  box.append(...(remedies.get(text) ?? []));
  return box;
}

function show() {
  const all = [...bySource.values()];
  const errors = [...new Set(all.flatMap(each => each.errors))];
  const warnings = [...new Set(all.flatMap(each => each.warnings))];
  // Screen readers would announce the same alerts again.
  rebuild(container, [errors, warnings, [...remedies.keys()]], () => [
    ...errors.map(text => alertWithRemedies('bad', text)),
    ...warnings.map(text => alertWithRemedies('warning', text)),
  ]);
}

/** @param {Map<string, HTMLButtonElement[]>} buttons by the text of their alert */
export function showRemedies(buttons) {
  remedies = buttons;
  show();
}

/** @param {unknown} error */
export function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}

/**
 * Replaces the alerts of one source.
 * @param {'status' | 'tasks' | 'job' | 'action'} source
 * @param {string[]} errors
 * @param {string[]} warnings
 */
export function showProblems(source, errors, warnings = []) {
  bySource.set(source, { errors, warnings });
  show();
}

/**
 * Waits for an action of the user, and shows its error if it fails.
 * @param {Promise<unknown>} action
 */
export async function reportFailure(action) {
  showProblems('action', []);
  try {
    await action;
  } catch (error) {
    showProblems('action', [messageOf(error)]);
    container.scrollIntoView();
  }
}
