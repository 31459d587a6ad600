/** An event's sign on the axis: a plain stop, or for a submission the glyph of its outcome. */
import { Clock, Flag, Lightbulb, Pencil, Play, Plus, type LucideIcon } from 'lucide-react';
import { smallIcon } from '../signs/icon.ts';
import { signOf, toneClass } from '../signs/status.tsx';
import type { TimelineGlyph } from './timeline-item.ts';

const glyphs: Record<Exclude<TimelineGlyph['kind'], 'draft' | 'submission'>, LucideIcon> = {
  started: Play,
  hint: Lightbulb,
  granted: Plus,
  writing: Pencil,
  deadline: Clock,
  ended: Flag,
};

/** Decorative, because the word is next to it. */
export function TimelineSign({ glyph }: { glyph: TimelineGlyph }) {
  switch (glyph.kind) {
    case 'draft':
      return <i className="timeline-stop" aria-hidden="true" />;
    case 'submission': {
      const { glyph: Glyph, tone } = signOf(glyph.outcome, glyph.headway);
      return (
        <span className={`timeline-sign ${toneClass[tone]}`}>
          <Glyph {...smallIcon} />
        </span>
      );
    }
    default: {
      const Glyph = glyphs[glyph.kind];
      return (
        <span className="timeline-sign text-ink-3">
          <Glyph {...smallIcon} />
        </span>
      );
    }
  }
}
