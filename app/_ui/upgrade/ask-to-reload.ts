import { keepTypedTexts } from './typed-texts.ts';

const id = 'site-updated';

/**
 * Tells a tab that is older than the site to reload, and keeps its typed texts for then. It also runs in the pages of
 * earlier releases (older-tab.ts), so it uses no React, and only classes that they all have.
 */
export function askToReload(): void {
  if (document.getElementById(id)) return;
  keepTypedTexts();
  const button = Object.assign(document.createElement('button'), { className: 'btn', textContent: 'Reload' });
  button.addEventListener('click', () => location.reload());
  const note = Object.assign(document.createElement('div'), { id, className: 'note note-ochre', role: 'alert' });
  note.style.cssText = `position: fixed; z-index: 50; inset: auto 1rem 4.5rem; max-width: 30rem; align-items: center;
    box-shadow: var(--shadow-float)`;
  note.append('The site has been updated. Reload the page to continue. The text that you have typed is kept.', button);
  document.body.append(note);
}
