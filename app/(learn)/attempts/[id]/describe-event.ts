/** An event of an attempt as a line of its timeline. Pure. */
import { isPasted } from '#content/attempt/arrival.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import type { Timeline, TimelineEvent } from '#domain/work/history/timeline.ts';
import type { TimelineItem } from '#ui/history/timeline-item.ts';

type Of = Pick<Timeline, 'id' | 'deadlineAt'>;

const plain = { aside: '', detail: '', figures: '', href: null, comparable: false } as const;

/** `now`: ms since 1970. */
export function describeEvent(event: TimelineEvent, timeline: Of, now: number): TimelineItem {
  const at = event.at.getTime();
  const deadline = timeline.deadlineAt?.getTime() ?? Infinity;
  return { ...linesOf(event, timeline), at, overtime: at > deadline, ahead: at > now };
}

function linesOf(event: TimelineEvent, timeline: Of): Omit<TimelineItem, 'at' | 'overtime' | 'ahead'> {
  switch (event.kind) {
    case 'started':
      return { ...plain, id: 'start', glyph: { kind: 'started' }, title: 'Started' };
    case 'draft':
      return {
        ...plain,
        id: `d${event.revision}`,
        glyph: { kind: 'draft' },
        title: `Version ${event.revision}`,
        detail: event.language ? languageTraits[event.language].name : '',
        figures: sizeOf(event),
        href: `/attempts/${timeline.id}/drafts/${event.revision}`,
        comparable: true,
      };
    case 'submission':
      return submissionLines(event);
    case 'writing':
      return {
        ...plain,
        id: event.writing.id,
        glyph: { kind: 'writing' },
        title: event.writing.kind === 'analysis' ? 'Analysis submitted' : 'Argument submitted',
        detail: event.writing.state.kind === 'incomplete' ? 'not finished in time' : '',
        figures: counted(event.writing.words, 'word'),
        href: `/writings/${event.writing.id}`,
      };
    case 'hint':
      return { ...plain, id: `hint-${event.hint}`, glyph: { kind: 'hint' }, title: `Hint ${event.hint} opened` };
    case 'granted':
      return {
        ...plain,
        id: `granted-${event.at.getTime()}`,
        glyph: { kind: 'granted' },
        title: `${counted(event.minutes, 'minute')} granted`,
        detail: `by ${event.by}`,
      };
    case 'deadline':
      return { ...plain, id: 'deadline', glyph: { kind: 'deadline' }, title: 'Deadline' };
    case 'ended':
      return {
        ...plain,
        id: 'end',
        glyph: { kind: 'ended' },
        // Only practice has no deadline, and practice is never given up.
        title: event.end === 'abandoned' && timeline.deadlineAt !== null ? 'Given up' : 'Ended',
      };
  }
}

function submissionLines({
  number,
  inTime,
  submission: { id, shown: outcome, headway, state, headline, summary, schedules, by, pastedPercent, regraded },
}: Extract<TimelineEvent, { kind: 'submission' }>): Omit<TimelineItem, 'at' | 'overtime' | 'ahead'> {
  const said = headline !== null && outcome !== 'exhausted';
  const way = by === 'deadline' ? 'auto-submitted at the deadline' : !inTime && 'in overtime';
  return {
    id,
    glyph: { kind: 'submission', outcome: outcome ?? (state === 'running' ? 'running' : 'queued'), headway },
    title: `Submission ${number}`,
    aside: [way, outcome === 'passed' && isPasted(pastedPercent) && 'pasted', regraded && 'rejudged']
      .filter(Boolean)
      .join(', '),
    detail: summary?.replaceAll('`', '') ?? (said ? headline : ''),
    figures: schedules > 0 ? counted(schedules, 'execution') : '',
    href: `/submissions/${id}`,
    comparable: true,
  };
}

/** "+12 −3", followed by the prose's word count. The minus is U+2212, which is as wide as the plus. */
function sizeOf({ added, removed, words }: Extract<TimelineEvent, { kind: 'draft' }>): string {
  const lines = [added > 0 && `+${added}`, removed > 0 && `\u2212${removed}`].filter(Boolean).join(' ');
  return [lines, words !== null && counted(words, 'word')].filter(Boolean).join(', ') || 'unchanged';
}
