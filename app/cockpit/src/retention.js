// Describes what the settings would remove without the retention that the job has inherited.

import { formatTime } from './dom.js';

/** @param {RetentionChange} change */
function describeChange({ subject, before, after, removed }) {
  const heading = `${subject}: ${after} instead of ${before}.`;
  if (!removed) {
    return `${heading}\nAll other backups at this destination will be removed.`;
  }
  if (removed.length === 0) {
    return `${heading}\nNo further backups will be removed yet.`;
  }
  const backups = removed.map(({ version, time }) => `• ${version}, ${formatTime(time)}`);
  return [heading, 'These will be removed after its next backup:', ...backups].join('\n');
}

/** @param {RetentionChange[]} changes */
export function describeNarrowing(changes) {
  const introduction = 'The store has recorded a retention that keeps more than your settings. It stays in force unless you replace it.';
  return [introduction, ...changes.map(describeChange)].join('\n\n');
}
