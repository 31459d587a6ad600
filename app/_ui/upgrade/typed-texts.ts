/**
 * Carries the texts in a page's fields across the reload that follows an upgrade. They stay in this tab's storage only
 * until its next page has loaded, because a computer may be shared. One build writes them and the next reads them, so
 * keep their shape.
 */
import { secretFields } from '#contract/site/form-state.ts';

export interface TypedText {
  label: string;
  text: string;
}

type Field = HTMLInputElement | HTMLTextAreaElement;

const storageKey = 'quorum-dojo/typed-before-upgrade';
const typedInto = new Set(['textarea', 'text', 'email', 'url', 'number', 'date', 'time', 'datetime-local']);

/** A password that is being shown has the type `text`. The editor's text is a draft, which keeps itself. */
const fieldsOnPage = (): Field[] =>
  [...document.querySelectorAll<Field>('input, textarea')].filter(
    (field) => typedInto.has(field.type) && !secretFields.has(field.name) && !field.closest('.monaco-editor'),
  );

const labelOf = (field: Field): string =>
  field.getAttribute('aria-label') ?? field.labels?.[0]?.innerText.trim() ?? field.name;

/** Stores the fields' texts when this page unloads. */
export function keepTypedTexts(): void {
  // Its user must close a dialog to reach Reload, which removes the dialog's fields and their labels.
  const inDialogs = new Map<Field, string>();
  const noteDialogs = () => {
    for (const field of fieldsOnPage()) if (field.closest('dialog[open]')) inDialogs.set(field, labelOf(field));
  };
  noteDialogs();
  window.addEventListener('input', noteDialogs);
  window.addEventListener('pagehide', () => {
    const texts = [...new Set([...fieldsOnPage(), ...inDialogs.keys()])]
      .filter((field) => !field.readOnly && field.value.trim() !== '')
      .map((field) => ({ label: inDialogs.get(field) ?? labelOf(field), text: field.value }));
    sessionStorage.setItem(storageKey, JSON.stringify({ path: location.pathname, texts }));
  });
}

/** Puts each stored text back into its form's empty field. Returns those that have no such place. */
export async function restoreTypedTexts(): Promise<TypedText[]> {
  const texts = takeStored();
  for (const { label, text } of texts) {
    // React must render between two changes to a form, or the second may undo the first.
    await new Promise((resolve) => setTimeout(resolve));
    const [field, rival] = fieldsOnPage().filter((one) => labelOf(one) === label);
    if (field?.form && !rival && field.value === '' && !field.readOnly && field.checkVisibility()) fill(field, text);
  }
  return texts.filter(({ label, text }) => !fieldsOnPage().some((one) => one.value === text && labelOf(one) === label));
}

function takeStored(): TypedText[] {
  try {
    const stored = JSON.parse(sessionStorage.getItem(storageKey) ?? '{}') as { path?: string; texts: TypedText[] };
    sessionStorage.removeItem(storageKey);
    return stored.path === location.pathname ? stored.texts : [];
  } catch {
    return [];
  }
}

function fill(field: Field, text: string): void {
  // React overrides the field's own setter, and ignores an event about a value that went through that.
  Reflect.set(Object.getPrototypeOf(field) as object, 'value', text, field);
  field.dispatchEvent(new Event('input', { bubbles: true }));
}
