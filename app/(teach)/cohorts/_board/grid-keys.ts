/** Arrow keys for a table whose cells carry `data-stop` with their column's name. The whole table is one tab stop. */
import type { KeyboardEvent } from 'react';

const stopsIn = (row: Element): HTMLElement[] =>
  [...row.querySelectorAll<HTMLElement>('[data-stop]')].filter((stop) => stop.offsetParent !== null);

/**
 * Left and Right move along a row, and Up and Down along a column. Home and End go to the row's ends, or with Ctrl to
 * the table's.
 */
export function moveInGrid(event: KeyboardEvent<HTMLElement>): void {
  if (event.altKey || event.metaKey || event.shiftKey) return;
  const at = (event.target as Element).closest<HTMLElement>('[data-stop]');
  const row = at?.closest('tr');
  if (!at || !row) return;
  const to = target(event, at, row);
  if (to === undefined) return;
  event.preventDefault();
  // The board scrolls a focused cell into view itself, clear of its sticky parts.
  to?.focus({ preventScroll: true });
}

/** Returns undefined for a key that the grid does not use, and null if there is no cell in that direction. */
function target({ key, ctrlKey }: KeyboardEvent, at: HTMLElement, row: Element): HTMLElement | null | undefined {
  const stops = stopsIn(row);
  const place = stops.indexOf(at);
  const below = (other: Element | null | undefined): HTMLElement | null => {
    const others = other ? stopsIn(other) : [];
    return others.find((stop) => stop.dataset['stop'] === at.dataset['stop']) ?? others[0] ?? null;
  };
  if (ctrlKey && key !== 'Home' && key !== 'End') return undefined;
  switch (key) {
    case 'ArrowLeft':
      return stops[place - 1] ?? null;
    case 'ArrowRight':
      return stops[place + 1] ?? null;
    case 'ArrowUp':
      return below(row.previousElementSibling);
    case 'ArrowDown':
      return below(row.nextElementSibling);
    case 'Home':
      return ctrlKey ? below(row.parentElement?.firstElementChild) : stops[0];
    case 'End':
      return ctrlKey ? below(row.parentElement?.lastElementChild) : stops.at(-1);
    default:
      return undefined;
  }
}
