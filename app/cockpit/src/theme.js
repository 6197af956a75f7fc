// Cockpit has no API for its theme, so the page follows the computed style of the document around it.

export function followTheme() {
  const shell = window.frameElement?.ownerDocument.documentElement;
  const preference = matchMedia('(prefers-color-scheme: dark)');
  const update = () => {
    const style = shell && getComputedStyle(shell);
    const { classList } = document.documentElement;
    classList.toggle('dark', style ? style.colorScheme === 'dark' : preference.matches);
    // PatternFly 6 introduced both these tokens and the rounded look.
    classList.toggle('rounded', Boolean(style?.getPropertyValue('--pf-t--global--border--radius--medium')));
  };
  update();
  preference.addEventListener('change', update);
  if (shell) {
    new MutationObserver(update).observe(shell, { attributes: true });
  }
}
