// The nightly job's runs, the store's free space, and the off-site copies.

import { badge, element, fact, find, formatTime, hint, label, rebuild } from './dom.js';
import { count, formatAge, formatTimeUntil } from './format.js';

/** @import { Badges } from './dom.js' */

const MAX_FAILURES = 5;

/** @type {Badges} */
const RUN_STATES = {
  succeeded: ['good', 'Succeeded'],
  incomplete: ['warning', 'Incomplete'],
  stopped: ['warning', 'Stopped'],
  killed: ['bad', 'Killed'],
  running: ['info', 'Running'],
  failed: ['bad', 'Failed'],
};

/** @param {HostStatus['store']} store */
function freeSpace({ freeBytes, totalBytes, fullDate, low }) {
  if (freeBytes === null || totalBytes === null) {
    return ['Unknown'];
  }
  return [
    `${cockpit.format_bytes(freeBytes)} of ${cockpit.format_bytes(totalBytes)}  `,
    low ? label('warning', 'Low') : '',
    fullDate ? hint(`Full in about ${formatTimeUntil(fullDate)}`) : '',
    low ? hint('Enlarge the disk, or keep fewer backups.') : '',
  ];
}

/**
 * @param {HostStatus} status
 * @param {OffsiteCopy} copy
 */
function copyLine(status, { destination, updated, overdue, error }) {
  const never = status.store.state === 'unavailable' ? 'Unknown' : 'Not copied yet';
  const age = updated ? `Updated ${formatAge(updated)}` : never;
  const state = overdue ? label('warning', `Overdue: ${age.toLowerCase()}`) : label(updated && !error ? 'good' : 'neutral', age);
  state.title = updated ? formatTime(updated) : '';
  const failure = error ? [' ', label('bad', 'Failed'), hint(error)] : [];
  return element('div', { class: 'offsite' }, `${destination}  `, state, ...failure);
}

/** @param {HostStatus} status */
function facts(status) {
  const { settings, lastRun, next, store, copies } = status;
  /** @param {string} key */
  const list = key => [settings[key] ?? []].flat().join('\n') || 'None';
  const schedule = settings.timer ? list('time') : label('warning', 'Not scheduled');
  const noRun = store.state === 'unavailable' ? 'Unknown' : 'None';
  return [
    fact('Last run', ...(lastRun ? [`${formatTime(lastRun.started)}  `, badge(RUN_STATES, lastRun.state)] : [noRun])),
    fact('Next run', next ? formatTime(next) : schedule),
    fact('Free space', ...freeSpace(store)),
    fact(store.encrypted ? 'Store (encrypted)' : 'Store', list('store')),
    fact('Off-site copies', ...(copies.length > 0 ? copies.map(copy => copyLine(status, copy)) : ['None'])),
    fact('Email', list('mail')),
  ];
}

/** @param {JobRun} run */
function runItem({ state, started, updated, failures }) {
  const minutes = Math.max(1, Math.round((Date.parse(updated) - Date.parse(started)) / 60_000));
  const omitted = failures.length - MAX_FAILURES;
  const notes = [...failures.slice(0, MAX_FAILURES), ...(omitted > 0 ? [`The log has ${count(omitted, 'more failure')}.`] : [])];
  return element('li', {}, badge(RUN_STATES, state), element('div', {}, `${formatTime(started)}, ${count(minutes, 'minute')}`, ...notes.map(hint)));
}

/** @param {JobRun[]} runs */
function tally(runs) {
  return Object.entries(RUN_STATES).flatMap(([state, [tone]]) => {
    const number = runs.filter(run => run.state === state).length;
    return number > 0 ? [' ', label(tone, `${number} ${state}`)] : [];
  });
}

/** @param {HostStatus} status */
export function showSummary(status) {
  const { runs } = status;
  const details = find('details', '#runs');
  find('dl', '#summary').replaceChildren(...facts(status));
  details.hidden = runs.length === 0;
  find('summary', '', details).replaceChildren('Recent runs', ...tally(runs));
  rebuild(find('ul', '', details), runs, () => runs.map(runItem));
}
