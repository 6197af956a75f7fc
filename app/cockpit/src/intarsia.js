// The commands that return JSON.

import { ProcessError, run } from './process.js';
import { runInUnit } from './units.js';

/**
 * Returns the report of a command that prints one even if it fails.
 * @param {unknown} error
 */
function reportOf(error) {
  if (error instanceof ProcessError && error.output) {
    return error.output;
  }
  throw error;
}

/** @returns {Promise<HostStatus>} without restore points */
export async function readStatus() {
  return JSON.parse(await run(['intarsia', 'nightly', '--status', '--brief', '--json']));
}

/**
 * @param {string} vm its UUID or name
 * @returns {Promise<HostStatus>} with only this VM, and its restore points
 */
export async function readVmStatus(vm) {
  return JSON.parse(await run(['intarsia', 'nightly', '--status', '--json', '--', vm]));
}

/**
 * @param {string[]} words
 * @returns {Promise<{ warnings?: string[] }>}
 */
export async function runChange(words) {
  return JSON.parse(await runInUnit(['--json', ...words]));
}

/**
 * @param {Settings} changes sent on standard input, because they may include a password
 * @param {(result: SaveResult) => Promise<void>} [showResult] runs even if the command has failed after creating a store
 * @returns {Promise<SaveResult>}
 */
export async function saveSettings(changes, showResult) {
  const command = run(['intarsia', 'nightly', '--set', '-', '--json'], JSON.stringify(changes));
  const result = JSON.parse(await command.catch(reportOf));
  await showResult?.(result);
  await command; // throws if it has failed
  return result;
}

/**
 * The test runs in a unit, so that it cannot succeed thanks to the session's SSH agent or variables.
 * @returns {Promise<Check[]>}
 */
export async function testSettings() {
  return JSON.parse(await runInUnit(['nightly', '--test', '--json']).catch(reportOf));
}

/** @returns {Promise<JobPlan>} */
export async function planJob() {
  return JSON.parse(await runInUnit(['nightly', '--dry-run', '--json']).catch(reportOf));
}

/**
 * @param {HostStatus} status
 * @param {string} version
 * @param {string[]} options
 */
export function restoreCommand(status, version, options) {
  return [...status.storeArguments, 'restore', `--connect=${status.connect}`, ...options, '--', version];
}

/**
 * Fails with the reason if the restore would be refused.
 * @param {HostStatus} status
 * @param {string} version
 * @param {string[]} options
 */
export async function planRestore(status, version, options) {
  /** @type {RestorePlan | { refusal: string }} */
  const result = JSON.parse(await runInUnit(restoreCommand(status, version, [...options, '--dry-run', '--json'])).catch(reportOf));
  if (result.refusal !== null) {
    throw new Error(result.refusal);
  }
  return result;
}
