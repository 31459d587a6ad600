/** The hashes behind a wrong 422 or a missing one, as far as the judge can see them. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { History } from '../../world/history.ts';
import { clip, done, Name, name } from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { writerOf } from './facts.ts';

/** As JSON. In a handler's own format, only the result of `hash` can be recognised. */
function hashIn(text: string, { store }: History): string | undefined {
  if (store.readable) return /"requestHash":("(?:[^"\\]|\\.)*")/.exec(text)?.[1];
  return JSON.stringify(/\b[0-9a-f]{64}\b/.exec(text)?.[0]);
}

const inShort = (hash: string): string =>
  /^"[0-9a-f]{13,}"$/.test(hash) ? `${hash.slice(0, 9)}…"` : JSON.stringify(clip(JSON.parse(hash) as string));

/** The hash that a call tried to write. A store key may be a hash too, and is left out. */
const hashOfferedBy = ({ args, storeKey }: Call, history: History): string | undefined =>
  hashIn(args.replace(JSON.stringify(storeKey), ''), history);

/** The first hash that the request tried to write, which is its own. */
function ownHashOf({ storeCalls }: Run, history: History): string | undefined {
  const claim = storeCalls.find(({ verb }) => verb === 'add' || verb === 'write');
  return claim && hashOfferedBy(claim, history);
}

/** The write of the last entry that the request saw, if that was another request's. */
function writeSeenBy(run: Run, history: History): Call | undefined {
  const write = writerOf(run.storeCalls.findLast(({ seen }) => seen)?.seen ?? null, history);
  return write?.request === run.index ? undefined : write;
}

/** Explains why a request took its own body for another. */
export function whyHashesDiffer(run: Run, history: History): Finding | null {
  const write = writeSeenBy(run, history);
  if (!write) return null;
  const writer = history.runs[write.request]!;
  const claimed = ownHashOf(writer, history);
  if (claimed === undefined) return null;
  const holdsIt = (text = ''): boolean =>
    history.store.readable ? hashIn(text, history) === claimed : text.includes(claimed.slice(1, -1));
  if (holdsIt(write.before?.text) && !holdsIt(write.after!.text))
    return finding`${Name(writer)}’s write ${done(write)} had replaced the record with one that lacks its hash, ${inShort(claimed)}.`;
  const own = ownHashOf(run, history);
  if (own === undefined) return finding`${Name(writer)} had stored the hash ${inShort(claimed)}.`;
  if (own === claimed) return finding`Both requests had the hash ${inShort(own)}, so check how you compare it.`;
  return finding`${Name(writer)} had stored the hash ${inShort(claimed)}, but ${name(run)}’s was ${inShort(own)}.`;
}

/** Explains why a request took another body for its own. */
export function whyHashesMatch(run: Run, first: Run, history: History): Finding | null {
  const own = ownHashOf(run, history);
  if (own === undefined || own !== ownHashOf(first, history)) return null;
  return finding`Both requests had the hash ${inShort(own)}. A body’s hash must cover the amount, the currency and the card.`;
}
