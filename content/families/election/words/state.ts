/** The viewer's state tables: who leads, the leases or sessions, the keys or znodes, and the resource's token. */
import { laneStatesOf, type LaneState } from '#content/words/lanes.ts';
import { capitalised, enumerated, inLine, member } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { PartsReader, StatePart, StateRow } from '#content/words/tables.ts';
import { duration } from '#content/words/time.ts';
import type { Span, TraceEvent } from '#contract/verdict/trace.ts';
import { listIn, nodeLanes, type Nouns, serviceLane, tokenOf } from './facts.ts';

const eventOf = (state: LaneState | undefined): TraceEvent | undefined =>
  state && 'event' in state ? state.event : undefined;

/** `revision` is the head of the column that says when a claim was written. */
export function electionState(scene: Scene, nouns: Nouns, revision: string): PartsReader {
  const { trace, names } = scene;
  const statesAfter = laneStatesOf(scene);
  const service = serviceLane(trace);
  return (index) => {
    const states = statesAfter(index);
    const at = trace.events[index]?.at ?? 0;
    const live = (trace.spans ?? []).filter(({ since, end }) => since <= at && at < (end?.at ?? Infinity));
    const leaders = nodeLanes(trace).filter((lane) => tokenOf(eventOf(states[lane])) !== null);
    const greatest = inLine(eventOf(states[service + 1])?.state['greatest'], 20);
    const parts: StatePart[] = [
      {
        title: 'Nodes',
        columns: ['role', 'token'],
        rows: nodeLanes(trace).map((lane) => nodeRow(names.head(lane), states[lane]!)),
      },
      {
        title: `${capitalised(nouns.hold)}s`,
        columns: ['renewed', 'provably alive'],
        rows: live.slice(-10).map((span) => spanRow(span, at)),
      },
      {
        title: `${capitalised(nouns.claim)}s`,
        columns: [nouns.hold, revision],
        rows: listIn(eventOf(states[service])?.state, 'claims').map((claim) => ({
          name: inLine(member(claim, 'name'), 30),
          cells: ['hold', 'revision'].map((field) => ({ text: inLine(member(claim, field) ?? 'none', 20) })),
        })),
      },
      {
        title: 'Resource',
        columns: ['token'],
        rows: [
          { name: 'Greatest seen', cells: [{ text: greatest, changed: trace.events[index]?.node === service + 1 }] },
        ],
      },
    ];
    const unproven = leaders.filter((lane) => !live.some((span) => span.node === lane && isSafe(span, at)));
    return {
      parts: parts.filter(({ rows }) => rows.length > 0),
      notes: [
        ...(leaders.length > 1 ? [`Nodes ${enumerated(leaders.map(names.short))} each believe that they lead.`] : []),
        ...unproven.map((lane) => `${names.head(lane)} leads without a ${nouns.hold} that is provably alive.`),
      ],
    };
  };
}

function nodeRow(name: string, state: LaneState): StateRow {
  if (!('event' in state)) return { name, cells: [{ text: 'not started' }, { text: '–' }] };
  const { event, earlier, acted } = state;
  const cells = (one: TraceEvent | undefined) => [
    `${inLine(one?.state['role'], 12)}${one?.kind === 'pause' ? ', paused' : ''}`,
    inLine(tokenOf(one) ?? undefined, 20),
  ];
  return { name, cells: cells(event).map((text, at) => ({ text, changed: acted && text !== cells(earlier)[at] })) };
}

const isSafe = ({ safe }: Span, at: number): boolean =>
  safe.some(({ since, until = Infinity }) => since <= at && at <= until);

function spanRow(span: Span, at: number): StateRow {
  const renewed = duration(span.renewed.findLast((one) => one <= at) ?? span.since);
  const safe = isSafe(span, at);
  return { name: inLine(span.name, 20), cells: [{ text: renewed }, { text: safe ? 'yes' : 'no', odd: !safe }] };
}
