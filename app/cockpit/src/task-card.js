// The card of one task.

import { badge, element, find, formatTime } from './dom.js';
import { reportFailure } from './problems.js';
import { cancelTask } from './units.js';

/** @import { Badges } from './dom.js' */
/** @import { TaskEvent } from './units.js' */

const MAX_OUTPUT_LINES = 500;
const CANCEL_ROLLBACK = 'Stop the rollback? If it has begun to write, the VM cannot start until you roll it back again.';

/** @type {Badges} */
const STATES = {
  running: ['info', 'Running'],
  cancelling: ['info', 'Cancelling'],
  done: ['good', 'Finished'],
  incomplete: ['warning', 'Incomplete'],
  failed: ['bad', 'Failed'],
  cancelled: ['warning', 'Cancelled'],
};

export class TaskCard {
  root = document.importNode(find('section', '', find('template', '#task-template').content), true);
  #cancel = find('button', '.cancel', this.root);
  #dismiss = find('button', '.dismiss', this.root);
  #bar = find('progress', '', this.root);
  #details = find('details', '', this.root);
  #output = find('pre', '', this.root);
  #hasError = false;

  /**
   * @param {string} unit
   * @param {() => void} onDismiss
   */
  constructor(unit, onDismiss) {
    this.root.hidden = true;
    find('h2', '', this.root).id = unit;
    this.#bar.setAttribute('aria-labelledby', unit);
    this.#cancel.setAttribute('aria-describedby', unit);
    this.#dismiss.setAttribute('aria-describedby', unit);
    this.#cancel.onclick = () => {
      if (this.kind !== 'rollback' || confirm(CANCEL_ROLLBACK)) {
        void reportFailure(cancelTask(unit));
      }
    };
    this.#dismiss.onclick = onDismiss;
  }

  get isActive() {
    return this.root.dataset.state === 'running' || this.root.dataset.state === 'cancelling';
  }

  get isFinished() {
    return Boolean(this.root.dataset.state) && !this.isActive;
  }

  get hasFailed() {
    return this.root.dataset.state === 'failed';
  }

  get kind() {
    return this.root.dataset.kind;
  }

  /** @param {TaskEvent} event */
  update(event) {
    switch (event.type) {
      case 'task':
        this.root.dataset.kind = event.kind;
        find('h2', '', this.root).textContent = event.title;
        find('span', '.started', this.root).textContent = `Started ${formatTime(event.started)}`;
        this.#showState('running');
        break;
      case 'progress':
        this.#showProgress(event);
        break;
      case 'cancel':
        this.#showState('cancelling');
        break;
      case 'exit':
        this.#showExit(event.status);
        break;
      case 'error':
        this.#showError(event);
        break;
      default:
        this.#showMessage(event);
    }
  }

  /** @param {'running' | 'cancelling' | 'done' | 'incomplete' | 'failed' | 'cancelled'} state */
  #showState(state) {
    this.root.hidden = false;
    this.root.dataset.state = state;
    find('span', '.state', this.root).replaceChildren(badge(STATES, state));
    find('div', '.meter', this.root).hidden = !this.isActive;
    this.#cancel.hidden = !this.isActive;
    this.#cancel.disabled = state === 'cancelling';
    this.#dismiss.hidden = this.isActive;
  }

  /** @param {ProgressLine} progress */
  #showProgress({ vm, step, doneBytes, totalBytes }) {
    const amount = find('span', '.amount', this.root);
    find('span', '.step', this.root).textContent = vm ? `${vm}: ${step}` : step;
    if (totalBytes) {
      this.#bar.value = doneBytes / totalBytes;
      amount.textContent = `${cockpit.format_bytes(doneBytes)} of ${cockpit.format_bytes(totalBytes)}`;
    } else {
      this.#bar.removeAttribute('value');
      amount.textContent = doneBytes ? cockpit.format_bytes(doneBytes) : '';
    }
  }

  /** @param {MessageLine} line */
  #showMessage({ type, message }) {
    this.#details.hidden = false;
    this.#details.open ||= type !== 'info';
    this.#output.append(element(type === 'info' ? 'span' : 'strong', {}, `${message}\n`));
    if (this.#output.childElementCount > MAX_OUTPUT_LINES) {
      this.#output.firstElementChild?.remove();
    }
  }

  /**
   * A summary is needed only if the warnings that it repeats may have been removed.
   * @param {MessageLine} line
   */
  #showError(line) {
    this.#hasError = true;
    if (!line.summary || this.#output.childElementCount >= MAX_OUTPUT_LINES) {
      this.#showMessage(line);
    }
  }

  /** @param {string} status a number, or the name of a signal */
  #showExit(status) {
    if (status === '0') {
      this.#showState('done');
    } else if (status === '5') {
      this.#showState('incomplete');
    } else if (this.root.dataset.state === 'cancelling' || status === '143' || status === 'TERM') {
      this.#showState('cancelled');
    } else {
      if (!this.#hasError) {
        this.#showMessage({ type: 'error', message: `exit status: ${status}` });
      }
      this.#showState('failed');
    }
    // The output of a restore says what to do next.
    this.#details.open ||= status !== '0' || (this.kind !== 'backup' && this.kind !== 'undelete');
    this.#output.scrollTop = this.#output.scrollHeight;
  }
}
