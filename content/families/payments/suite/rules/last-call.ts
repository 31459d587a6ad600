/** What a handler last asked and heard, which is all that the judge can say about why it did nothing more. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { History } from '../../world/history.ts';
import { clip, name } from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { settledBy, writerOf } from './facts.ts';

/** Blames the call, but cites no event: the picture leaves out the late steps of a long poll. */
export function lastCallOf(run: Run, history: History): Finding {
  const calls = run.calls.filter(({ verb, issuedIn }) => verb !== 'sleep' && issuedIn < run.endedIn);
  const last = calls.at(-1);
  if (!last) return finding`Its handler had called neither the store nor the processor.`;
  // Time may run out in the middle of a poll. The one before it shows what the handler was waiting for.
  const heard = calls.findLast((call) => settledBy(call, run.endedIn));
  const told = run.end.kind === 'unanswered' ? (heard ?? last) : last;
  const which = told === last ? 'last call' : 'last answered call';
  const result = told === heard ? resultText(told, history) : 'had no answer yet';
  return { ...finding`Its ${which} was ${told.name}, which ${result}.`, by: told };
}

function resultText(call: Call, history: History): string {
  const { verb, refused, seen } = call;
  const outcome = call.outcome!;
  if (outcome.kind === 'misused') return 'did not fit the contract';
  if (outcome.kind === 'failed' && (call.faulted || !refused)) return `failed with ${outcome.code}`;
  if (outcome.kind === 'answered' && verb !== 'read' && !refused)
    return verb === 'charge' || outcome.json === undefined ? 'succeeded' : successText(call, outcome.json, history);
  const write = writerOf(seen, history);
  const found = write ? entryText(write, call, history) : 'nothing';
  return refused ? `found ${found} and ${history.store.phrases.wasRefused}` : `found ${found}`;
}

/** A real store's reply to a write is easy to misread, such as the null with which Redis reports a claim. */
const successText = ({ wrote }: Call, json: string, { store }: History): string =>
  store.readable || !wrote ? 'succeeded' : `took effect and returned ${clip(json)}`;

/** "request A’s claim". */
function entryText({ request, leaves, after }: Call, look: Call, { runs }: History): string {
  const writer = runs[request]!;
  const answer = after!.record?.response === null ? 'record, completed without a response' : 'stored answer';
  const what = leaves === 'claim' ? 'claim' : answer;
  if (request === look.request) return `its own ${what}`;
  if (leaves !== 'claim' || writer.endedAt >= look.effectAt!) return `${name(writer)}’s ${what}`;
  return `the claim that ${name(writer)} had left behind${writer.end.kind === 'killed' ? ' when it was killed' : ''}`;
}
