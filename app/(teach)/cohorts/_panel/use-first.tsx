'use client';
import { useState, type ComponentProps } from 'react';
import { Button } from '#ui/controls/button.tsx';

const quiet: ComponentProps<typeof Button> = { look: 'ghost', className: '-ml-3' };

/** A long list's first items, and the button that shows all of them. */
export function useFirst<Item>(items: readonly Item[], count: number, button = quiet) {
  const [all, setAll] = useState(false);
  const showAll = items.length > count && (
    <Button {...button} aria-expanded={all} onClick={() => setAll(!all)}>
      {all ? 'Show fewer' : `Show all ${items.length}`}
    </Button>
  );
  return { shown: all ? items : items.slice(0, count), showAll };
}
