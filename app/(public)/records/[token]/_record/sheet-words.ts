/** What each kind of record says on the sheet that they share. Pure. */
import { countInWords } from '#content/standing/count-in-words.ts';
import type { CheckedEntry, CheckedRecord, CompletionRecord, TrackRecord } from '#server/summaries/record/records.ts';
import type { RecordEntry } from '#server/summaries/record/snapshot.ts';
import { completionFacts, trackFacts } from './entry-words.ts';
import { whatWasAsked, whoAssessed } from './plain-words.ts';

export interface SheetWords {
  /** Follows "Quorum Dojo,". */
  label: string;
  /** Follows the holder's name. */
  summary: string;
  /** Paragraphs on what the record does and does not show. */
  notes: string[];
  sections: { number: number; title: string; task: string | undefined; lines: (CheckedEntry & { facts: string })[] }[];
}

export const sheetWords = (record: CheckedRecord): SheetWords =>
  record.kind === 'track' ? trackWords(record) : completionWords(record);

const unsupervised = 'The site does not check identity or supervise attempts.';

const allEntries = (sections: readonly { entries: CheckedEntry[] }[]): RecordEntry[] =>
  sections.flatMap(({ entries }) => entries.map(({ entry }) => entry));

const completionWords = ({ requirements }: CompletionRecord): SheetWords => ({
  label: 'record of completion',
  summary: `has completed ${countInWords(requirements)} exercises in distributed systems: software that must stay correct when computers and networks fail.`,
  notes: [
    `Each piece of code passed an automatic test of hundreds of simulated runs. ${whoAssessed(allEntries(requirements))} ${unsupervised}`,
  ],
  sections: requirements.map(({ number, sentence, entries }) => ({
    number,
    title: whatWasAsked(number)?.title ?? sentence,
    task: whatWasAsked(number)?.task,
    lines: entries.map((one) => ({ ...one, facts: completionFacts(one.entry) })),
  })),
});

function trackWords({ title, katas }: TrackRecord): SheetWords {
  const entries = allEntries(katas).filter((entry) => entry.kind !== 'explanation');
  const hasMode = (mode: string): boolean => entries.some(({ attempt }) => attempt.mode === mode);
  const checks = [
    'Each piece of code passed an automatic test of simulated runs.',
    entries.some(({ kind }) => kind === 'analysis') && whoAssessed(entries),
    hasMode('practice') && 'During practice, the site offers instructions, hints and solutions.',
    hasMode('from-memory') && 'For work from memory, the site hides the instructions and earlier work.',
    unsupervised,
  ];
  return {
    label: 'record of one track',
    summary: `has solved the ${countInWords(katas)} exercises in “${title}”, a track on one topic in distributed systems.`,
    notes: [
      'This is not the site’s record of completion, which demands work within time limits. A track accepts work with or without a clock, and each entry below says which it was.',
      checks.filter(Boolean).join(' '),
    ],
    sections: katas.map(({ entries: checked, ...kata }, index) => ({
      number: index + 1,
      title: kata.title,
      task: kata.summary,
      lines: checked.map((one) => ({ ...one, facts: trackFacts(one.entry, kata) })),
    })),
  };
}
