// Downloads. A task answers one HTTP request on a socket, and Cockpit relays the response to the browser.

import { alertBox, badge, element } from './dom.js';
import { nameOf, printable } from './file-paths.js';
import { messageOf } from './problems.js';
import { cancelTask, dismissTask, followTask, newSocketPath, startTask } from './units.js';

/** @import { BackupFiles } from './backup-files.js' */
/** @import { Badges } from './dom.js' */

const MAX_WARNINGS = 200;

/** A larger archive waits for confirmation, because the table shows no size for a folder. */
const LARGE_ARCHIVE_BYTES = 1e9;

/** @type {Badges} */
const STATES = {
  preparing: ['info', 'Preparing'],
  waiting: ['warning', 'Not started'],
  running: ['info', 'Sending'],
  done: ['good', 'Sent'],
  warned: ['warning', 'Sent with warnings'],
  failed: ['bad', 'Failed'],
  cancelled: ['warning', 'Cancelled'],
};

/**
 * @param {string} socket
 * @param {string} name
 */
function saveInBrowser(socket, name) {
  const { host, csrf_token: token } = cockpit.transport;
  const channel = { payload: 'http-stream2', host, superuser: 'require', binary: 'raw', unix: socket, method: 'GET', path: '/' };
  const address = new URL(`../../channel/${token}?${btoa(JSON.stringify(channel))}`, import.meta.url);
  element('a', { href: address.href, download: name }).click();
}

/** One download, and its line in the file browser. */
export class Download {
  root = element('div', { class: 'download stack tight' });
  #badge = element('span', { role: 'status' });
  #amount = element('span', { class: 'hint' });
  #confirm = element('button', { class: 'confirm', hidden: '' });
  #warnings = element('ul', {});
  #cancel = element('button', { class: 'link', hidden: '' }, 'Cancel');
  #name;
  #isCancelled = false;

  /**
   * @param {BackupFiles} backup
   * @param {ListedFile} file
   */
  constructor(backup, file) {
    this.#name = printable(nameOf(file.path) || backup.version) + (file.type === 'dir' ? '.tar' : '');
    this.root.append(element('div', { class: 'actions' }, this.#badge, element('bdi', {}, this.#name), this.#amount, this.#confirm, this.#cancel));
    this.#showState('preparing');
    this.#run(backup, file).catch(error => {
      this.#showError(error);
      this.#showState('failed');
    });
  }

  /**
   * @param {BackupFiles} backup
   * @param {ListedFile} file
   */
  async #run(backup, file) {
    const socket = newSocketPath();
    const unit = await startTask('download', `Download of ${this.#name} from ${backup.version}`, backup.downloadCommand(file, socket));
    this.#cancel.hidden = false;
    this.#cancel.onclick = () => {
      this.#isCancelled = true;
      cancelTask(unit).catch(error => this.#showError(error));
    };
    await followTask(unit, event => {
      if (event.type === 'progress' && event.step === 'sending') {
        if (this.root.dataset.state === 'preparing') {
          this.#offer(file, socket, event.totalBytes ?? 0);
        } else if (this.root.dataset.state === 'running') {
          this.#showProgress(event);
        }
      } else if (event.type === 'warning') {
        this.#showWarning(event.message);
      } else if (event.type === 'error') {
        this.#showError(event.message);
      } else if (event.type === 'exit' && event.status === '0') {
        this.#showState(this.#warnings.childElementCount ? 'warned' : 'done');
      } else if (event.type === 'exit') {
        this.#showState(this.#isCancelled ? 'cancelled' : 'failed');
      }
    });
    // Any other result stays among the page's tasks, because the dialog may have been closed.
    if (this.root.dataset.state === 'done') {
      await dismissTask(unit);
    }
  }

  /**
   * Starts the download, but asks first if a folder is incomplete or large.
   * @param {ListedFile} file
   * @param {string} socket
   * @param {number} totalBytes
   */
  #offer(file, socket, totalBytes) {
    const start = () => {
      this.#showState('running');
      saveInBrowser(socket, this.#name);
    };
    const hasWarnings = this.#warnings.childElementCount > 0;
    this.#amount.textContent = totalBytes > 0 ? cockpit.format_bytes(totalBytes) : '';
    if (file.type === 'dir' && (hasWarnings || totalBytes > LARGE_ARCHIVE_BYTES)) {
      this.#confirm.textContent = hasWarnings ? 'Download anyway' : 'Download';
      this.#confirm.onclick = start;
      this.#showState('waiting');
    } else {
      start();
    }
  }

  /** @param {string} message */
  #showWarning(message) {
    if (!this.#warnings.childElementCount) {
      this.root.append(element('div', { class: 'alert warning' }, this.#warnings));
    }
    if (this.#warnings.childElementCount < MAX_WARNINGS) {
      this.#warnings.append(element('li', {}, printable(message)));
    }
  }

  /** @param {ProgressLine} progress */
  #showProgress({ doneBytes, totalBytes }) {
    const total = totalBytes && totalBytes > doneBytes ? ` of ${cockpit.format_bytes(totalBytes)}` : '';
    this.#amount.textContent = cockpit.format_bytes(doneBytes) + total;
  }

  /** @param {unknown} error */
  #showError(error) {
    this.root.append(alertBox('bad', messageOf(error)));
  }

  /** @param {'preparing' | 'waiting' | 'running' | 'done' | 'warned' | 'failed' | 'cancelled'} state */
  #showState(state) {
    this.root.dataset.state = state;
    this.#badge.replaceChildren(badge(STATES, state));
    this.#confirm.hidden = state !== 'waiting';
    this.#cancel.hidden = state !== 'waiting' && state !== 'running';
  }
}
