/** Which events of a counterexample the terminal folds. It folds only what repeats itself. */
import { electionPolling } from '#content/families/election/words/polling.ts';
import { notesOf } from '#content/families/folder/words/notes.ts';
import { leastFolded, repeatFolds } from '#content/families/folder/words/repeats.ts';
import { paymentsPolling } from '#content/families/payments/words/polling.ts';
import { type Fold, foldedPolls, type Polling } from '#content/words/polls.ts';
import { counted } from '#contract/text/counted.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';

/** `cited` never fold. */
export function foldsIn(trace: Trace, cited: ReadonlySet<number>): Fold[] {
  if (trace.clients) return repeatFolds(trace, cited.union(turningPoints(trace)));
  return isRaft(trace) ? heartbeatFolds(trace, cited) : foldedPolls(trace, pollingOf(trace), cited);
}

/** In both hand-built Raft katas, and in no other, the judge notes each node's disk. */
export const isRaft = ({ events }: Trace): boolean => events.some(({ ledger = {} }) => 'disk' in ledger);

/** The package grades without the generated list of words, so the last lane tells the family. */
function pollingOf({ lanes, spans }: Trace): Polling | null {
  if (lanes?.at(-1) === 'Processor') return paymentsPolling;
  return lanes?.at(-1) === 'Resource' ? electionPolling(spans?.[0]?.name.split(' ')[0] ?? 'lease') : null;
}

const contents = ({ from, to, type, body }: TraceMessage): string => JSON.stringify([from, to, type, body]);

/**
 * The events of a folder kata that resemble earlier ones but may be news, as a second election resembles the first. They
 * save something else, or their message is new and of another type than the last on its link. A retry that only counts
 * its tries keeps its type.
 */
function turningPoints({ events }: Trace): Set<number> {
  const points = new Set<number>();
  const saves = new Map<number, string>();
  const said = new Set<string>();
  const lastTypes = new Map<string, string | undefined>();
  /** By id. */
  const news = new Set<number>();
  for (const [index, event] of events.entries()) {
    const { node, message, sent = [] } = event;
    for (const one of sent) {
      const link = `${one.from} ${one.to}`;
      if (!said.has(contents(one)) && lastTypes.get(link) !== one.type) news.add(one.id);
      said.add(contents(one));
      lastTypes.set(link, one.type);
    }
    if ([message, ...sent].some((one) => one && news.has(one.id))) points.add(index);
    const { saved } = notesOf(event);
    if (saved === undefined) continue;
    const text = JSON.stringify(saved);
    // A trace cuts a long state short, so it may have changed unseen.
    if (text !== saves.get(node) || text.endsWith('…"')) points.add(index);
    saves.set(node, text);
  }
  return points;
}

/** The runs of events that change no node, and have all happened in just this way since the last that did. */
function heartbeatFolds({ events }: Trace, cited: ReadonlySet<number>): Fold[] {
  const runs: { first: number; last: number }[] = [];
  const states = new Map<number, string>();
  const seen = new Set<string>();
  for (const [index, { node, kind, message, sent = [], state, ledger = {} }] of events.entries()) {
    const now = JSON.stringify([state, ledger['disk'], ledger['votes']]);
    if (states.get(node) !== now) seen.clear();
    states.set(node, now);
    const sends = sent.map((one) => [contents(one), one.arrives?.length]);
    const outline = JSON.stringify([node, kind, message && contents(message), sends]);
    const isRoutine = kind === 'timer' || kind === 'receive' || ledger['call'] === 'tick';
    const isRepeat = isRoutine && seen.has(outline) && !cited.has(index);
    seen.add(outline);
    if (!isRepeat) continue;
    const run = runs.at(-1);
    if (run?.last === index - 1) run.last = index;
    else runs.push({ first: index, last: index });
  }
  return runs
    .filter(({ first, last }) => last - first + 1 >= leastFolded)
    .map((run) => ({ ...run, what: counted(run.last - run.first + 1, 'repeated event') }));
}
