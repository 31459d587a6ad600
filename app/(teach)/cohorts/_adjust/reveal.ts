/** A `ref` for something that answers a click or a key, and may appear below the dialog's edge. */
export function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}
