/** Says what one piece of evidence was, and gives its hashes for the fold at the foot of a record. Pure. */
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { RecordEntry, RecordWriting } from '#server/summaries/record/snapshot.ts';
import type { SolvedKata } from '#server/summaries/record/track-snapshot.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { incidentName } from '#ui/prose/incident-name.ts';

/** An attempt's mode, worded for use inside a sentence. */
const modeWords = { practice: 'practice', timed: 'timed', 'from-memory': 'from memory' } as const;

const day = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' });
const dayOf = (iso: string): string => day.format(new Date(iso));
const { titleOf } = publicKatas;

export function entryName(entry: RecordEntry): string {
  if (entry.kind === 'explanation') return `${titleOf(entry.kata)}, sentence`;
  return `${entry.kind === 'attempt' ? titleOf(entry.kata) : incidentName(entry.incident)}, attempt ${entry.attempt.number}`;
}

export function completionFacts(entry: RecordEntry): string {
  switch (entry.kind) {
    case 'attempt': {
      const { attempt, at, usedMs, part, argument } = entry;
      const argued = argument ? `, with an argument of ${argument.words} words${acceptedWords(argument)}` : '';
      if (entry.withinLimit) {
        const recalled = attempt.mode === 'from-memory' ? ' from memory' : '';
        return `${titleOf(entry.kata)}${part ? ` (${partOnly(part)})` : ''}: passed${recalled} within the limit on ${dayOf(at)}${argued}`;
      }
      const how = [modeWords[attempt.mode], part && partOnly(part)].filter(Boolean).join(', ');
      return `${entryName(entry)}, ${how}, passed ${dayOf(at)} in ${clockText(usedMs)} min${argued}`;
    }
    case 'analysis': {
      const { attempt, usedMs, writing } = entry;
      if (entry.withinLimit)
        return `${incidentName(entry.incident)}: analysed within the limit on ${dayOf(writing.at)}${acceptedWords(writing)}`;
      return `${entryName(entry)}, ${modeWords[attempt.mode]}, ${writing.words} words in ${clockText(usedMs)} min, submitted ${dayOf(writing.at)}${acceptedWords(writing)}`;
    }
    case 'explanation':
      return `${titleOf(entry.kata)}, ${entry.writing.words} words, submitted ${dayOf(entry.writing.at)}${acceptedWords(entry.writing)}`;
  }
}

/** It gives neither the time used nor the limit, because either could reveal that the holder has extra time. */
export function trackFacts(entry: RecordEntry, { revised, afterKey }: Omit<SolvedKata, 'entries'>): string {
  switch (entry.kind) {
    case 'attempt': {
      const language = Object.entries(languageTraits).find(([id]) => id === entry.language)?.[1].name ?? entry.language;
      const part = entry.part ? ` (${partOnly(entry.part)})` : '';
      return `Passed${part} in ${language} on ${dayOf(entry.at)}, ${clockWords(entry)}`;
    }
    case 'analysis': {
      const { incident, writing } = entry;
      const when = revised
        ? `${clockWords(entry)}, then revised on ${dayOf(writing.at)}`
        : `on ${dayOf(writing.at)}, ${clockWords(entry)}`;
      const key = afterKey ? ', after seeing the answer key' : '';
      return `${incidentName(incident)}: analysed ${when}${key}${acceptedWords(writing)}`;
    }
    case 'explanation':
      return completionFacts(entry);
  }
}

function clockWords({ attempt: { mode }, withinLimit }: Exclude<RecordEntry, { kind: 'explanation' }>): string {
  if (mode === 'practice') return 'as practice, without a clock';
  const how = mode === 'timed' ? 'against the clock' : 'from memory';
  return `${how}, ${withinLimit ? 'within the limit' : 'but after the kata’s usual limit'}`;
}

function acceptedWords({ accepted }: RecordWriting): string {
  if (accepted === null) return '';
  const by = accepted.by === null ? ', self-assessed' : ` by \u2068${visibleText(accepted.by)}\u2069`;
  return `, accepted ${dayOf(accepted.at)}${by}`;
}

export function entryHashes(entry: RecordEntry): string {
  switch (entry.kind) {
    case 'attempt': {
      const argument = entry.argument ? ` · text ${entry.argument.hash.slice(0, 16)}` : '';
      return `suite ${entry.suite} · trace ${entry.traceHash}${argument}`;
    }
    case 'analysis':
    case 'explanation':
      return `text ${entry.writing.hash.slice(0, 16)}`;
  }
}
