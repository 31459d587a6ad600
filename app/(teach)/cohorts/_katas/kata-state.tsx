/** An own kata's state, in a sign and a few words. */
import { Archive, CircleCheck, CircleDashed, Server } from 'lucide-react';
import type { OwnKataEntry } from '#server/cohorts/kata/select-managed.ts';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { Status, type StatusProps } from '#ui/signs/status.tsx';

function signOf({ version, withdrawn, check }: OwnKataEntry): StatusProps {
  if (check?.state === 'queued') return { tone: 'caution', glyph: CircleDashed, children: 'Waiting for its check' };
  if (check?.state === 'running') return { tone: 'caution', glyph: CircleDashed, children: 'Being checked' };
  if (withdrawn) return { tone: 'none', glyph: Archive, children: 'Withdrawn' };
  if (check?.outcome === 'judge-failed')
    return { tone: 'caution', glyph: Server, children: 'The check could not finish' };
  if (version === null) return { tone: 'broken', glyph: DiamondX, children: 'Not fit to set' };
  if (check?.outcome === 'unfit') return { tone: 'broken', glyph: DiamondX, children: 'The latest upload is not fit' };
  return { tone: 'held', glyph: CircleCheck, children: 'Fit to set' };
}

export const KataState = ({ kata }: { kata: OwnKataEntry }) => <Status small {...signOf(kata)} />;
