/**
 * A suite whose run is the execution for a kata's opening. It takes the most telling of a few executions without faults,
 * and then tries that one with each single fault, because a protocol shows its purpose when something goes wrong.
 */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { openingEvents, type OpeningPick } from '#contract/folder/opening.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import type { RunResult } from '#contract/judge/judge-session.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Steps } from '#grader/check/steps.ts';
import { executionCeilingOf, usualCeiling } from '#grader/kit/event-limits.ts';
import { playOnce, unlessSuiteFails } from '#grader/kit/scenario/playing.ts';
import { type Outcome, scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import { tallyLog } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { partOf } from '#grader/kit/world/with-events.ts';
import { clusterOf, type Schedule } from './cluster.ts';
import type { Entry } from './play/clients.ts';
import type { Played } from './play/findings.ts';
import { faultsIn, type RequestDecision, type Script, usualDelayMs } from './play/script.ts';
import { toldUpTo, traceOf } from './play/trace.ts';
import { usualSizeOf } from './schedules/seeded.ts';

/** Each gives the requests other arguments. */
const seeds = 6;

export default function openingSuite(description: Description, [pick]: readonly [OpeningPick]): KitSuite {
  const { plan, world, link } = clusterOf(description);
  const cluster = scenario(plan);
  return {
    ...defineSuite({ ...world, scenarios: [cluster], rules: plan.rules }),
    link,
    *running(program): Steps<RunResult> {
      const subject = subjectOf(program, executionCeilingOf(usualCeiling));
      const play = (schedule: Schedule): Steps<Outcome> =>
        playOnce({ program, subject }, cluster.playOf(schedule), 1, tallyLog(subject.meter));
      function* examples(schedules: readonly Schedule[]): Steps<Example[]> {
        const found: Example[] = [];
        for (const schedule of schedules) {
          const outcome = yield* unlessSuiteFails(play(schedule));
          if (outcome?.kind === 'played' && outcome.findings.size === 0) found.push(asExample(outcome));
        }
        return found;
      }

      const [plainest, ...others] = calmSchedules(description, pick);
      const outcome = yield* play(plainest!);
      if (outcome.kind === 'crashed') return { kind: 'crashed', error: outcome.crash.message };
      const [broken] = outcome.findings;
      if (broken) return { kind: 'crashed', error: `It breaks ${broken[0]}. ${broken[1].message}` };
      if (pick.scene) return shown(asExample(outcome));

      const prompt = [asExample(outcome), ...(yield* examples(others))];
      // A value may spread only on a timer. Waiting for that adds events, so it must show a further result.
      const spaced = yield* examples(prompt.map(withWaits));
      const calm = best([...prompt, ...spaced.filter(({ results }) => results > best(prompt).results)]);
      return shown(best([calm, ...(yield* examples(withOneFault(description, pick, calm)))]));
    },
  };
}

const shown = ({ trace }: Example): RunResult => ({ kind: 'ran', trace, complaints: [] });

/** Of equals, the first. */
const best = (examples: readonly Example[]): Example =>
  examples.reduce((one, other) => (other.merit > one.merit ? other : one));

/**
 * Unless the author lists them, each operation comes once, or up to three times. Those that answer nothing come first,
 * so that the others have something to report. Run's own requests stand in if the suite makes one of them too rarely.
 */
function calmSchedules(description: Description, { nodes, requests, scene }: OpeningPick): Schedule[] {
  if (scene !== undefined) return [{ kind: 'scene', id: scene }];
  const tour = { kind: 'seeded', stage: 0, style: 'tour', size: nodes ?? usualSizeOf(description), seed: 1 } as const;
  const withSeeds = (listed: string) => range(seeds).map((seed) => ({ ...tour, seed, requests: listed }));
  if (requests !== undefined) return withSeeds(requests);
  const answers = (name: string): number => Number((description.operations[name]!.reply ?? 'null') !== 'null');
  const once = Object.keys(description.operations).sort((one, other) => answers(one) - answers(other));
  const lists = once.length > 0 ? [once, [once, once], [once, once, once]] : [];
  return [tour, ...lists.flatMap((list) => withSeeds(list.flat().join()))];
}

function asScript({ played }: Example): Script {
  const { cluster, decided } = played.execution;
  return { kind: 'script', cluster, decisions: decided, fates: new Map(), traps: new Map(), endAt: null };
}

/** Before each further request, the nodes' timers get to fire once. */
function withWaits(example: Example): Script {
  const script = asScript(example);
  const waitMs = Math.ceil(example.played.execution.timeoutMs) + usualDelayMs;
  return { ...script, decisions: script.decisions.map((one, nth) => ({ ...one, at: one.at + nth * waitMs })) };
}

/** A message is slow or lost, or a node crashes just before the last request. */
function withOneFault({ faults }: Description, { stage }: OpeningPick, example: Example): Script[] {
  const calm = asScript(example);
  const { cluster, decided, mail } = example.played.execution;
  const letters = mail.letters
    .filter(({ event, flight }) => event < example.last && flight.from !== flight.to)
    .slice(0, openingEvents.max);
  const troubled = (['slow', 'lost'] as const).flatMap((fate) =>
    letters.map(({ name }): Script => ({ ...calm, fates: new Map([[name, fate]]) })),
  );
  const lastRequest = decided.findLast(({ kind }) => kind === 'request');
  const at = lastRequest ? lastRequest.at - 1 : usualDelayMs + 1;
  const before = decided.filter((one) => one.at <= at && one.kind !== 'calm');
  const after = decided.filter((one) => one.at > at);
  const crashed = [Infinity, usualDelayMs].flatMap((downMs) =>
    cluster.tags.map((node): Script => ({
      ...calm,
      decisions: [...before, { kind: 'crash', at, node, downMs }, ...after],
    })),
  );
  const stages = stagesFor(faults);
  const later = stages.slice(stages.findIndex(({ id }) => id === stage) + 1 || stages.length);
  const allowed = faults.filter((fault) => !later.some(({ brings }) => brings.includes(fault)));
  return [...troubled, ...crashed].filter((script) => faultsIn(script, faults).isSubsetOf(new Set(allowed)));
}

interface Example {
  played: Played;
  /** The index of the last event that it shows. */
  last: number;
  trace: Trace;
  /** See `countResults`. */
  results: number;
  merit: number;
}

/** It ends with the last thing that clients saw, before the suite's final requests. */
function asExample({ observed }: Extract<Outcome, { kind: 'played' }>): Example {
  const played = observed as Played;
  const { turns, execution } = played;
  const finalsFrom = execution.clients.entries.findIndex(({ request }) => request && request.decision.name < 0);
  const entries = execution.clients.entries.slice(0, finalsFrom < 0 ? Infinity : finalsFrom);
  const end = entries.findLast(({ cancelled }) => !cancelled)?.event ?? Math.min(turns.length, openingEvents.most) - 1;
  const isSilentStart = (event: number): boolean =>
    turns[event]!.kind === 'start' && turns[event]!.sent.length === 0 && !entries.some((one) => one.event === event);
  const told = toldUpTo(played, end).filter((event) => event === end || !isSilentStart(event));
  const kept = told.slice(0, openingEvents.max);
  // A node that answers at once would leave a picture in which no message arrives.
  while (kept.length < openingEvents.least && turns[kept.at(-1)! + 1]?.kind === 'receive') kept.push(kept.at(-1)! + 1);
  const last = kept.at(-1)!;
  const trace = partOf(traceOf(played), kept);
  const misfit = Math.max(0, openingEvents.least - told.length, told.length - openingEvents.most);
  const results = countResults(entries.filter(({ event }) => event <= last));
  const variety = new Set(trace.events.slice(0, told.length).map(behaviour)).size;
  // Most of all it should show the whole interface, and then be short. Every further request is more to follow.
  const requests = entries.filter(({ witnessed }) => witnessed.kind === 'request').length;
  return { played, last, trace, results, merit: 100 * results - 2 * misfit + variety - requests };
}

/** Counts the operations and outputs that occur, the operations that are answered, and those that return another node's value. */
function countResults(entries: readonly Entry[]): number {
  const results = new Set<string>();
  const requests: RequestDecision[] = [];
  for (const { witnessed, request, cancelled } of entries) {
    if (cancelled) continue;
    const name = request?.decision.operation.name ?? (witnessed['output'] as string);
    results.add(`${witnessed.kind} ${name}`);
    if (witnessed.kind === 'request') requests.push(request!.decision);
    if (witnessed.kind !== 'reply') continue;
    const elsewhere: unknown[] = requests.flatMap(({ node, given }) => (node === request!.decision.node ? [] : given));
    if ([witnessed['value']].flat().some((value) => elsewhere.includes(value))) results.add(`value ${name}`);
  }
  return results.size;
}

/** Two events with the same behaviour teach the same, whichever nodes and values they are about. */
const behaviour = ({ kind, message, sent = [], ledger = {} }: TraceEvent): string =>
  JSON.stringify([
    kind,
    message?.type,
    [...new Set(sent.map(({ type }) => type))],
    Object.keys(ledger),
    [ledger.outputs].flat().length > 1,
  ]);
