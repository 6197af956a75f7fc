package io.intarsia.interop.servers;

import io.intarsia.interop.Browser;
import java.util.List;

/** Submits the forms of many pages with bad values, without leaving the browser's current page. */
record FormSweep(Browser browser) {
  private static final String COLLECT =
      """
      window.found ??= new Map();
      const page = new DOMParser().parseFromString(await (await fetch(arguments[0])).text(), 'text/html');
      const forms = [...page.forms].filter(form => !found.has(form.action + form.elements.length));
      forms.forEach(form => found.set(form.action + form.elements.length, form));
      return forms.map(form => form.method + ' ' + new URL(form.action).pathname);
      """;

  private static final String SUBMIT =
      """
      const [index, value] = arguments;
      const form = [...found.values()][index];
      const texts = [...form.querySelectorAll('textarea, input:is([type=text], [type=url], [type=search], :not([type])):not([readonly])')];
      const problems = [];
      // All text fields together, and then each by itself.
      for (const changed of texts.length > 1 ? [texts, ...texts.map(each => [each])] : [texts]) {
        const data = new FormData(form);
        changed.forEach(field => data.set(field.name, value));
        form.querySelectorAll('[type=password]').forEach(field => data.set(field.name, 'hunter2'));
        const body = form.enctype === 'multipart/form-data' ? data : new URLSearchParams(data);
        const answer = await (form.method === 'post'
            ? fetch(form.action, {method: 'POST', body, redirect: 'manual'})
            : fetch(form.action.split('?')[0] + '?' + body));
        const html = await answer.text();
        const page = new DOMParser().parseFromString(html, 'text/html');
        const report = text => problems.push(`${form.action} ${changed.map(each => each.name)}: ${text}`);
        if (answer.status >= 500) report('status ' + answer.status);
        if (html.includes('hunter2')) report('shows the password');
        if (answer.status >= 400 && value && form.method === 'post') {
          const kept = name => [...page.querySelectorAll(`main [name="${name}"]`)].some(each => each.value === value)
              || [...page.querySelectorAll('dt')].some(each => each.textContent === name && each.nextElementSibling.textContent === value);
          changed.filter(field => field.defaultValue !== value && !kept(field.name)).forEach(field => report('loses ' + field.name));
          if (!page.querySelector('.problem')) report('has no message');
        }
      }
      return problems;
      """;

  /** Remembers a page's forms as they are now, and returns the method and path of the new ones. */
  List<String> collect(String address) {
    return browser.run(COLLECT, address);
  }

  /**
   * Submits a form with a value in its text fields, and returns what is wrong with the responses.
   *
   * @param form its position among all that were collected
   */
  List<String> submit(int form, String value) {
    return browser.run(SUBMIT, form, value);
  }
}
