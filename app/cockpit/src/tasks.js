// The list of tasks that were started from Cockpit, in any session.

import { find, focusHeading } from './dom.js';
import { count } from './format.js';
import { messageOf, reportFailure, showProblems } from './problems.js';
import { TaskCard } from './task-card.js';
import { dismissTask, followTask, listTasks, startTask } from './units.js';

/** @import { TaskHeader } from './units.js' */

const container = find('div', '#tasks');
const toggle = find('button', '#toggle-tasks');

/** @type {Map<string, TaskCard>} */
const cards = new Map();

/** @type {TaskCard | undefined} The task that the user last saw end. */
let lastEnded;
let isExpanded = false;

/** Dispatches "task" when a task has started, and "exit" when it has ended. */
export const taskEvents = new EventTarget();

/** @param {TaskHeader['kind']} kind */
export function isRunning(kind) {
  return [...cards.values()].some(card => card.kind === kind && card.isActive);
}

/** Shows only one finished task, so that the others do not push the VMs off the screen. */
function fold() {
  const finished = [...cards.values()].filter(card => card.isFinished);
  const shown = finished.find(card => card === lastEnded) ?? finished.at(-1);
  const earlier = finished.filter(card => card !== shown);
  const failures = earlier.filter(card => card.hasFailed).length;
  isExpanded &&= earlier.length > 0;
  for (const card of finished) {
    card.root.hidden = !isExpanded && card !== shown;
  }
  find('div', '#finished-tasks').hidden = earlier.length === 0;
  toggle.textContent = `${isExpanded ? 'Hide' : 'Show'} ${count(earlier.length, 'earlier task')}${failures ? ` (${failures} failed)` : ''}`;
}

/** @param {string} unit */
function remove(unit) {
  cards.get(unit)?.root.remove();
  cards.delete(unit);
  fold();
}

/** @param {string[]} units */
async function dismiss(units) {
  await Promise.all(units.map(dismissTask));
  units.forEach(remove);
  focusHeading();
}

/**
 * @param {string} unit
 * @param {boolean} isWatched whether the user has seen it run
 */
function add(unit, isWatched) {
  if (cards.has(unit)) {
    return;
  }
  const card = new TaskCard(unit, () => reportFailure(dismiss([unit])));
  cards.set(unit, card);
  container.prepend(card.root);
  followTask(unit, event => {
    card.update(event);
    if (event.type === 'task') {
      // The log of a task that has already ended arrives all at once.
      setTimeout(() => (isWatched = true));
    } else if (event.type === 'exit') {
      lastEnded = isWatched ? card : lastEnded;
      fold();
    }
    taskEvents.dispatchEvent(new Event(event.type));
  }).catch(() => remove(unit)); // The next refresh adds it again, unless it was dismissed.
}

export async function refreshTasks() {
  try {
    const known = [...cards.keys()];
    const units = await listTasks();
    known.filter(unit => !units.includes(unit)).forEach(remove);
    units.forEach(unit => add(unit, false));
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
  add(await startTask(kind, title, words), true);
  find('main', '').scrollTo(0, 0);
}

toggle.onclick = () => {
  isExpanded = !isExpanded;
  fold();
};
find('button', '#dismiss-tasks').onclick = () => reportFailure(dismiss([...cards.keys()].filter(unit => cards.get(unit)?.isFinished)));
