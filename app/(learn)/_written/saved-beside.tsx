import type { ComponentProps } from 'react';
import { SavedState } from '#ui/draft/saved-state.tsx';

/** The saved state in the room that a button leaves. A narrow pane has less than its usual width. */
export const SavedBeside = (props: ComponentProps<typeof SavedState>) => (
  <span className="flex min-w-0 flex-1 *:w-full *:min-w-0 *:flex-wrap *:gap-y-0">
    <SavedState {...props} />
  </span>
);
