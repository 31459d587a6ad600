/**
 * Finds the concepts that a text names in words. Pure. It leans towards finding one: a miss stops a learner from
 * submitting, while a false hit only reaches a reviewer, who reads the text anyway.
 */
import { visible } from '../prose/prose.ts';
import { conceptIds, type ConceptId } from './concept.ts';

/**
 * A string matches as whole words, in any case, singular or plural, with spaces or hyphens, and with -ise or -ize. A
 * pattern is for a name that only its spelling tells from everyday English. Words that an outage report uses in
 * another sense, such as “terms”, “delivery” and “skew”, count only in a phrase.
 */
const names: Readonly<Record<ConceptId, readonly (string | RegExp)[]>> = {
  fallacies: ['fallacy'],
  'failure-models': [
    'failure model',
    'fault model',
    'crash stop',
    'fail stop',
    'Byzantine',
    'grey failure',
    'gray failure',
  ],
  'timing-models': [
    'timing model',
    'synchronous model',
    'asynchronous model',
    'partial synchrony',
    'partially synchronous',
  ],
  'happens-before': [
    /(?<![\p{L}\p{N}])happen(s|ed)[-‐‑]before(?![\p{L}\p{N}])/iu,
    'happens before relation',
    'happened before relation',
    'Lamport clock',
    'Lamport timestamp',
    'logical clock',
    'causal order',
    'causal ordering',
  ],
  'vector-clocks': ['vector clock', 'vector timestamp', 'version vector'],
  'physical-clocks': [
    'physical clock',
    'wall clock',
    'monotonic clock',
    'clock skew',
    'clock drift',
    'clock synchronisation',
  ],
  'failure-detectors': ['failure detector', 'failure detection'],
  consensus: ['consensus', 'FLP'],
  'leader-election': ['leader election', 'election term', 'fencing'],
  quorums: ['quorum', 'quora', 'membership'],
  partitions: ['partition', 'partitioned', 'CAP theorem', /(?<![\p{L}\p{N}])CAP(?![\p{L}\p{N}])/u],
  replication: ['replication', 'consistency', 'eventually consistent', 'linearisability', 'linearisable'],
  idempotency: [
    'idempotency',
    'idempotence',
    'idempotent',
    'delivery guarantee',
    'delivery semantics',
    'at least once delivery',
    'at most once delivery',
    'exactly once delivery',
  ],
  overload: ['timeout', 'time out', 'retry', 'overload', 'overloaded', 'backoff', 'load shedding'],
  'blast-radius': ['blast radius', 'blast radii', 'static stability', 'statically stable'],
};

/** Phrases that contain a name, but mean something else. */
const lookalikes = ['disk partition', 'Kafka partition', 'partition key', 'partition table'];

/** The same for a word's singular and plural, and for its British and American spellings. It need not be a word. */
const stemOf = (word: string): string => word.replace(/ies$/, 'y').replace(/s$/, '').replaceAll('iz', 'is');

/** The text's stems between spaces. Hyphens and emphasis join a phrase, and all other punctuation breaks it. */
function stemsOf(text: string): string {
  const tokens = text
    .toLowerCase()
    .replaceAll(/['’]s\b/g, '')
    .match(/[\p{L}\p{M}\p{N}]+|[^\s*_\-‐‑–]/gu);
  return ` ${(tokens ?? []).map(stemOf).join(' ')} `;
}

/** Each concept once, in the order of the glossary. */
export function namedIn(text: string): ConceptId[] {
  const prose = visible(text).replaceAll(/https?:\/\/\S+/g, '.');
  const stems = lookalikes.reduce((rest, phrase) => rest.replaceAll(stemsOf(phrase), ' . '), stemsOf(prose));
  return conceptIds.filter((id) =>
    names[id].some((name) => (typeof name === 'string' ? stems.includes(stemsOf(name)) : name.test(prose))),
  );
}
