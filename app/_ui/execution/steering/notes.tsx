/** What a game says besides its moves. */
import { Info } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Breach, Position } from '#contract/game/steering.ts';
import { Button } from '#ui/controls/button.tsx';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { Status } from '#ui/signs/status.tsx';

/** Something that stops the player, and is no broken rule. */
export function Trouble({ children, retry }: { children: ReactNode; retry?: () => void }) {
  return (
    <div className="note note-ochre" role="alert">
      <Info {...smallIcon} />
      <div className="min-w-0">
        <p className="wrap-anywhere">{children}</p>
        {retry && (
          <Button className="mt-2" onClick={retry}>
            Try again
          </Button>
        )}
      </div>
    </div>
  );
}

export const Threw = ({ error, line }: NonNullable<Position['threw']>) => (
  <div className="note note-shu flex-col gap-1" role="alert">
    <b>The program failed{line !== undefined && ` on line ${line}`}</b>
    <samp className="text-12 wrap-anywhere" translate="no">
      {error}
    </samp>
    That ends this execution. Undo your move to try something else.
  </div>
);

export const BrokenRule = ({ breach }: { breach: Breach }) => (
  <div>
    <Status tone="broken" glyph={DiamondX} className="text-[1.1em] whitespace-normal [&>svg]:flex-none">
      {breach.rule}
    </Status>
    <p>{breach.sentence}</p>
  </div>
);
