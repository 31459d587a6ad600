/** One line of a timeline, ready to draw. */
import type { Outcome } from '../signs/status.tsx';

export type TimelineGlyph =
  | { kind: 'started' | 'draft' | 'hint' | 'granted' | 'writing' | 'deadline' | 'ended' }
  | { kind: 'submission'; outcome: Outcome; headway?: string | null };

export interface TimelineItem {
  id: string;
  glyph: TimelineGlyph;
  /** Milliseconds since 1970. */
  at: number;
  title: string;
  /** Muted text beside the title. May be empty. */
  aside: string;
  /** Empty if the title says it all. */
  detail: string;
  /** Right-aligned figures. */
  figures: string;
  /** A link to the full item, or null if there is no more to see. */
  href: string | null;
  /** Whether it can be compared with another one, by its id. */
  comparable: boolean;
  /** After the deadline. */
  overtime: boolean;
  /** It has not happened yet. */
  ahead: boolean;
}
