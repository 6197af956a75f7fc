// Downloads. A task answers one HTTP request on a socket, and Cockpit relays the response to the browser.

import { alertBox, badge, element } from './dom.js';
import { nameOf, printable } from './file-paths.js';
import { messageOf } from './problems.js';
import { cancelTask, dismissTask, followTask, newSocketPath, startTask } from './units.js';

/** @import { BackupFiles } from './backup-files.js' */
/** @import { Badges } from './dom.js' */

const MAX_WARNINGS = 10;

/** @type {Badges} */
const STATES = {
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
  #cancel = element('button', { class: 'link', hidden: '' }, 'Cancel');
  #name;
  #isRequested = false;
  #isCancelled = false;
  #warnings = 0;

  /**
   * @param {BackupFiles} backup
   * @param {ListedFile} file
   */
  constructor(backup, file) {
    this.#name = printable(nameOf(file.path) || backup.version) + (file.type === 'dir' ? '.tar' : '');
    this.root.append(element('div', { class: 'actions' }, this.#badge, element('bdi', {}, this.#name), this.#amount, this.#cancel));
    this.#showState('running');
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
        this.#showProgress(event);
        if (!this.#isRequested) {
          this.#isRequested = true;
          saveInBrowser(socket, this.#name);
        }
      } else if (event.type === 'warning' && ++this.#warnings <= MAX_WARNINGS) {
        this.root.append(alertBox('warning', event.message));
      } else if (event.type === 'error') {
        this.#showError(event.message);
      } else if (event.type === 'exit' && event.status === '0') {
        this.#showState(this.#warnings ? 'warned' : 'done');
      } else if (event.type === 'exit') {
        this.#showState(this.#isCancelled ? 'cancelled' : 'failed');
      }
    });
    // Any other result stays among the page's tasks, because the dialog may have been closed.
    if (this.root.dataset.state === 'done') {
      await dismissTask(unit);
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

  /** @param {'running' | 'done' | 'warned' | 'failed' | 'cancelled'} state */
  #showState(state) {
    this.root.dataset.state = state;
    this.#badge.replaceChildren(badge(STATES, state));
    this.#cancel.hidden = true;
  }
}
