// The alerts at the top of the page.

import { alertBox, find } from './dom.js';

const container = find('div', '#problems');

/** @type {Map<string, { errors: string[], warnings: string[] }>} */
const bySource = new Map();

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
  const all = [...bySource.values()];
  const alerts = [
    ...Array.from(new Set(all.flatMap(each => each.errors)), text => alertBox('bad', text)),
    ...Array.from(new Set(all.flatMap(each => each.warnings)), text => alertBox('warning', text)),
  ];
  // Screen readers would announce the same alerts again.
  if (alerts.map(each => each.textContent).join('') !== container.textContent) {
    container.replaceChildren(...alerts);
  }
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
