// Runs programs as root, from argument lists.

export class ProcessError extends Error {
  /**
   * @param {string} message
   * @param {string} output what the program wrote to standard output
   */
  constructor(message, output) {
    super(message.replace(/^intarsia: /gm, '').trim());
    this.output = output;
  }
}

/** @param {string[]} words */
export function spawn(words) {
  return cockpit.spawn(words, { superuser: 'require', err: 'message', directory: '/' });
}

/**
 * @param {string[]} words
 * @param {string} input
 * @returns {Promise<string>} standard output
 */
export function run(words, input = '') {
  return new Promise((resolve, reject) => {
    const process = spawn(words);
    if (input) {
      process.input(input);
    }
    process.then(resolve);
    process.catch((error, output) => {
      reject(new ProcessError(error.problem ? `cannot run ${words[0]}: ${error.message}` : error.message, output ?? ''));
    });
  });
}
