/** The window's event for each text that a button copies, because the clipboard API fires none. */
export const copiedEvent = 'text-copied';

/** Puts text on the clipboard. Returns false if the browser refuses. */
export async function copyText(text: string): Promise<boolean> {
  window.dispatchEvent(new CustomEvent(copiedEvent, { detail: text }));
  const written = await navigator.clipboard?.writeText(text).then(
    () => true,
    () => false,
  );
  return written ?? copySelected(text);
}

/** Without HTTPS, browsers give pages no clipboard API, but they still copy a selection. */
function copySelected(text: string): boolean {
  const focused = document.activeElement;
  const field = document.createElement('textarea');
  field.value = text;
  field.style.position = 'fixed';
  field.style.opacity = '0';
  document.body.append(field);
  field.select();
  const copied = document.execCommand('copy');
  field.remove();
  if (focused instanceof HTMLElement) focused.focus();
  return copied;
}
