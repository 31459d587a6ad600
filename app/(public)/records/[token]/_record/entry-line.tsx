/** One piece of evidence: its description, and its hashes for the fold at the foot of the record. */
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { EntryCheck, RecordEntry, RecordWriting } from '#server/summaries/record/snapshot.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { incidentName } from '#ui/prose/incident-name.ts';
import { isUnchecked } from './plain-words.ts';

/** An attempt's mode, worded for use inside a sentence. */
const modeWords = { practice: 'practice', timed: 'timed', 'from-memory': 'from memory' } as const;

const day = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' });
const dayOf = (iso: string): string => day.format(new Date(iso));
const { titleOf } = publicKatas;

export function EntryLine({ entry, check }: { entry: RecordEntry; check: EntryCheck }) {
  return (
    <li data-check={check}>
      <p>
        {factsOf(entry)}
        {isUnchecked(entry) && ' without a key: nobody checked it'}
      </p>
      {check !== 'holds' && (
        <p className="text-ochre">
          {check === 'differs'
            ? 'This entry no longer matches this site’s records.'
            : 'This entry isn’t in this site’s records.'}
        </p>
      )}
    </li>
  );
}

export function EntryHashes({ entry }: { entry: RecordEntry }) {
  return (
    <div>
      <dt>{nameOf(entry)}</dt>
      <dd className="font-mono" translate="no">
        {hashesOf(entry)}
      </dd>
    </div>
  );
}

function nameOf(entry: RecordEntry): string {
  if (entry.kind === 'explanation') return `${titleOf(entry.kata)}, sentence`;
  return `${entry.kind === 'attempt' ? titleOf(entry.kata) : incidentName(entry.incident)}, attempt ${entry.attempt.number}`;
}

function factsOf(entry: RecordEntry): string {
  switch (entry.kind) {
    case 'attempt': {
      const { attempt, at, usedMs, part, argument } = entry;
      const argued = argument ? `, with an argument of ${argument.words} words${acceptedWords(argument)}` : '';
      if (entry.withinLimit) {
        const recalled = attempt.mode === 'from-memory' ? ' from memory' : '';
        return `${titleOf(entry.kata)}${part ? ` (${partOnly(part)})` : ''}: passed${recalled} within the limit on ${dayOf(at)}${argued}`;
      }
      const how = [modeWords[attempt.mode], part && partOnly(part)].filter(Boolean).join(', ');
      return `${nameOf(entry)}, ${how}, passed ${dayOf(at)} in ${clockText(usedMs)} min${argued}`;
    }
    case 'analysis': {
      const { attempt, usedMs, writing } = entry;
      if (entry.withinLimit)
        return `${incidentName(entry.incident)}: analysed within the limit on ${dayOf(writing.at)}${acceptedWords(writing)}`;
      return `${nameOf(entry)}, ${modeWords[attempt.mode]}, ${writing.words} words in ${clockText(usedMs)} min, submitted ${dayOf(writing.at)}${acceptedWords(writing)}`;
    }
    case 'explanation':
      return `${titleOf(entry.kata)}, ${entry.writing.words} words, submitted ${dayOf(entry.writing.at)}${acceptedWords(entry.writing)}`;
  }
}

function acceptedWords({ accepted }: RecordWriting): string {
  if (accepted === null) return '';
  const by = accepted.by === null ? ', self-assessed' : ` by \u2068${visibleText(accepted.by)}\u2069`;
  return `, accepted ${dayOf(accepted.at)}${by}`;
}

function hashesOf(entry: RecordEntry): string {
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
