// Runs intarsia in transient systemd units, which outlive the browser session.
//
// A task's log holds its whole state: a header, the command's output, a line if it was cancelled, and the exit status.

import { ProcessError, run, spawn } from './process.js';

/** @typedef {{ type: 'task', kind: 'backup' | 'restore' | 'rollback' | 'recovery' | 'download' | 'verify' | 'undelete', title: string, started: string }} TaskHeader */
/** @typedef {TaskHeader | ProgressLine | MessageLine | { type: 'cancel' } | { type: 'exit', status: string }} TaskEvent */

const DIRECTORY = '/run/intarsia-cockpit';

/** The environment of intarsia-backup.service, which may hold the store's credentials. */
const PROPERTIES = [
  'User=root',
  'EnvironmentFile=-/etc/default/intarsia-backup',
  'LimitNOFILE=65536',
  'OOMScoreAdjust=800',
  'OOMPolicy=continue',
  // After SIGTERM, intarsia needs its child processes to release the VM.
  'KillMode=mixed',
  'TimeoutStopSec=15min',
];

const BACKUP_PROPERTIES = [
  'Nice=10',
  'CPUWeight=20',
  'IOSchedulingClass=best-effort',
  'IOSchedulingPriority=7',
  'IOWeight=20',
  'ExecStopPost=-/usr/bin/env intarsia nightly --cleanup',
];

/** @param {string} purpose */
function newUnitName(purpose) {
  return `intarsia-${purpose}-${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))}`;
}

/** @param {string} unit */
function logOf(unit) {
  return `${DIRECTORY}/${unit}`;
}

/** A place for a socket that only root can reach. */
export function newSocketPath() {
  return `${DIRECTORY}/${newUnitName('socket')}`;
}

export async function createLogDirectory() {
  await run(['mkdir', '-p', '-m', '700', DIRECTORY]);
}

/**
 * @param {string[]} options for systemd-run
 * @param {string[]} properties
 * @param {string[]} words for intarsia
 */
function systemdRun(options, properties, words) {
  return run([
    'systemd-run',
    '--quiet',
    '--collect',
    '--description=Intarsia, started from Cockpit',
    ...options,
    ...[...PROPERTIES, ...properties].map(property => `--property=${property}`),
    '--',
    'intarsia',
    // In the arguments of a transient unit, systemd expands $ but not %.
    ...words.map(word => word.split('$').join('$$')),
  ]);
}

/**
 * Runs a short command in the same environment as a task, and returns its standard output.
 * @param {string[]} words
 */
export async function runInUnit(words) {
  const unit = newUnitName('query');
  const output = `${logOf(unit)}.out`;
  const errors = `${logOf(unit)}.err`;
  /** @param {string} file */
  const read = file => run(['cat', file]).catch(() => '');
  try {
    // --pipe would pass the session's descriptors through D-Bus, which SELinux may forbid.
    await systemdRun([`--unit=${unit}`, '--wait'], [`StandardOutput=file:${output}`, `StandardError=file:${errors}`], words);
    return await run(['cat', output]);
  } catch (error) {
    throw new ProcessError((await read(errors)) || (error instanceof Error ? error.message : String(error)), await read(output));
  } finally {
    await run(['rm', '-f', output, errors]);
  }
}

/**
 * @param {TaskHeader['kind']} kind
 * @param {string} title
 * @param {string[]} words
 * @returns {Promise<string>} the unit
 */
export async function startTask(kind, title, words) {
  const unit = newUnitName('task');
  const started = (await run(['date', '--iso-8601=seconds'])).trim(); // The browser's clock may differ.
  /** @type {TaskHeader} */
  const header = { type: 'task', kind, title, started };
  const properties = [
    ...(kind === 'backup' ? BACKUP_PROPERTIES : []),
    // At shutdown, the task must release its VM while libvirt and the store are still there.
    'After=network-online.target remote-fs.target libvirtd.service virtqemud.service libvirt-guests.service intarsia.service',
    `StandardOutput=append:${logOf(unit)}`,
    'StandardError=inherit',
    'ExecStartPre=/usr/bin/printenv TASK_HEADER',
    // No semicolon or variable: a daemon-reload of systemd 252 would put a backslash before it.
    'ExecStopPost=/bin/sh -c "echo && env | grep ^EXIT_STATUS= || echo EXIT_STATUS=unknown"',
  ];
  await systemdRun([`--unit=${unit}`, `--setenv=TASK_HEADER=${JSON.stringify(header)}`], properties, ['--progress=json', ...words]);
  return unit;
}

/** Lists the units of the running tasks and of those that have not been dismissed, oldest first. */
export async function listTasks() {
  const names = await run(['find', DIRECTORY, '-name', 'intarsia-task-*', '-printf', '%f\\n']);
  return names.split('\n').filter(Boolean).sort();
}

/** @param {string} unit */
export async function cancelTask(unit) {
  await run(['systemctl', 'stop', '--no-block', unit]);
  await run(['tee', '-a', logOf(unit)], '{"type":"cancel"}\n');
}

/** @param {string} unit */
export async function dismissTask(unit) {
  await run(['rm', '-f', logOf(unit)]);
}

/**
 * @param {string} line
 * @returns {TaskEvent}
 */
function parseLine(line) {
  const status = /^EXIT_STATUS=(\w+)$/.exec(line)?.[1];
  if (status) {
    return { type: 'exit', status };
  }
  try {
    const event = JSON.parse(line);
    if (['task', 'progress', 'info', 'warning', 'error', 'cancel'].includes(event?.type)) {
      return event;
    }
  } catch {
    // The line is plain text, or was cut off.
  }
  return { type: 'info', message: line };
}

/**
 * Reports a task's events from its start, and waits until it has exited.
 * @param {string} unit
 * @param {(event: TaskEvent) => void} listener
 * @returns {Promise<void>}
 */
export function followTask(unit, listener) {
  return new Promise((resolve, reject) => {
    let partialLine = '';
    const tail = spawn(['tail', '-n', '+1', '-f', logOf(unit)]);
    tail.catch(error => reject(new Error(error.message)));
    tail.stream(data => {
      const lines = (partialLine + data).split('\n');
      partialLine = lines.pop() ?? '';
      for (const event of lines.filter(Boolean).map(parseLine)) {
        listener(event);
        if (event.type === 'exit') {
          resolve();
          tail.close('cancelled');
          return;
        }
      }
    });
  });
}
