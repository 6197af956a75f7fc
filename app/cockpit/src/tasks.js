// The list of backups and restores that were started from Cockpit, in any session.

import { find } from './dom.js';
import { messageOf, showProblems } from './problems.js';
import { TaskCard } from './task-card.js';
import { followTask, listTasks, startTask } from './units.js';

/** @import { TaskHeader } from './units.js' */

const container = find('div', '#tasks');

/** @type {Map<string, TaskCard>} */
const cards = new Map();

/** Dispatches "task" when a task has started, and "exit" when it has ended. */
export const taskEvents = new EventTarget();

export function isBackupRunning() {
  return [...cards.values()].some(card => card.isBackup && card.isActive);
}

/** @param {string} unit */
function remove(unit) {
  cards.get(unit)?.root.remove();
  cards.delete(unit);
}

/** @param {string} unit */
function add(unit) {
  if (cards.has(unit)) {
    return;
  }
  const card = new TaskCard(unit);
  cards.set(unit, card);
  container.prepend(card.root);
  followTask(unit, event => {
    card.update(event);
    taskEvents.dispatchEvent(new Event(event.type));
  }).catch(() => remove(unit)); // The next refresh adds it again, unless it was dismissed.
}

export async function refreshTasks() {
  try {
    const known = [...cards.keys()];
    const units = await listTasks();
    known.filter(unit => !units.includes(unit)).forEach(remove);
    units.forEach(add);
    showProblems('tasks', []);
  } catch (error) {
    showProblems('tasks', [messageOf(error)]);
  }
}

/**
 * @param {TaskHeader['kind']} kind
 * @param {string} title
 * @param {string[]} words
 */
export async function launch(kind, title, words) {
  add(await startTask(kind, title, words));
  find('main', '').scrollTo(0, 0);
}
