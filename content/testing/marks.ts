/**
 * Reads a violation's sentence as a learner does, and checks each numbered mark: its event must have the time that the
 * words before it name, and involve the node that they are about. It knows the sentences' grammar, not the rules.
 */
import { hourMs, minuteMs } from '#contract/time-units.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { citedParts, type Citing } from '#ui/execution/story/citations.ts';
import { upToTheBreak } from '#ui/execution/story/trim.ts';
import { ofKata } from '../find-words.ts';

/** Lists the wrong marks, in the whole counterexample and in what pages show of it. `kata` is the slug. */
export function wrongMarks(kata: string, { invariant, message, counterexample }: Violation): string[] {
  // A static rule's violation has no execution to point at.
  if (counterexample.schedule.length === 0) return [];
  const whole = troubleWith(message, counterexample);
  const trimmed = troubleWith(message, upToTheBreak(ofKata(kata, counterexample)));
  const trouble = whole.length > 0 ? whole : trimmed.map((one) => `once trimmed, ${one}`);
  return trouble.map((one) => `${invariant}: ${one}: ${message}`);
}

function troubleWith(message: string, citing: Citing): string[] {
  const { trace, causes, cited } = citing;
  if (cited?.length !== causes.length || causes.length === 0) return ['the sentence does not place every mark'];
  const trouble: string[] = [];
  let said = '';
  let clauseAt = 0;
  for (const part of citedParts(message, citing)) {
    said += part.kind === 'text' ? part.text : part.word;
    if (part.kind === 'text') continue;
    const event = trace.events[part.event];
    const fault = event
      ? (wrongTime(said, part.event, event) ?? wrongNode(ownersOf(message, clauseAt, said.length), event, trace))
      : 'no event';
    if (fault !== null) trouble.push(`mark ${part.number} points at ${fault}`);
    clauseAt = said.length;
  }
  return trouble;
}

const unitsMs: Record<string, number> = { ms: 1, s: 1_000, min: minuteMs, h: hourMs };

/** Null if the words end in the event's time, or in no time at all, as in "when it ends". */
function wrongTime(said: string, index: number, { at }: TraceEvent): string | null {
  const [, noun, count] = /\b(tick|event) (\d+)$/.exec(said) ?? [];
  if (noun === 'event') return Number(count) === index ? null : `event ${index}`;
  if (noun === 'tick') return Number(count) === at ? null : `an event at tick ${at}`;
  const time = /(?:\d[\d,.]* (?:ms|s|min|h) ?)+$/.exec(said)?.[0];
  if (time === undefined) return null;
  const parts = [...time.replaceAll(',', '').matchAll(/([\d.]+) (\w+)/g)];
  const namedMs = parts.reduce((sum, [, figure, unit]) => sum + Number(figure) * unitsMs[unit!]!, 0);
  return isRounded(namedMs, at, time.includes('.')) ? null : `an event at ${at} ms`;
}

/** Sentences round to 1 or 0.1 ms at first, to 0.1 s from 10 s, to seconds from a minute, and then to minutes. */
function isRounded(namedMs: number, at: number, hasTenths: boolean): boolean {
  // Hours drop their seconds.
  if (namedMs >= unitsMs.h!) return at > namedMs - 1_000 && at < namedMs + unitsMs.min!;
  const stepMs = namedMs >= unitsMs.min! ? 1_000 : namedMs >= 10_000 ? 100 : hasTenths ? 0.1 : 1;
  // The trace's own times are rounded too.
  return Math.abs(at - namedMs) <= stepMs / 2 + 0.051;
}

/** "node 3", "Process 0" or "request B", with the word before it. */
const party = /(\S+ )?\b(?:[Nn]ode|[Pp]rocess|[Rr]equest) (\d+|[A-Z])\b/g;
/** After one of these words, a party is only the other end: "voted for node 1". */
const beforeObject = /^(?:from|to|for|as|of|with|than|sent|asked|ask|answered|names|refused|granted) $/;

/**
 * The parties that the words between two marks may be about: their own subjects, or else the last ones before them. A
 * pronoun may mean any earlier subject. Empty if the sentence has named nobody.
 */
function ownersOf(message: string, from: number, to: number): string[] {
  // An aside is about the picture: "(the start of one run is shown)".
  if (/ \([^()]*$/.test(message.slice(0, to))) return [];
  const named = [...message.slice(0, to).matchAll(party)].map((found) => ({
    name: found[2]!,
    isOwn: found.index + found[0].length > from,
    isSubject: !beforeObject.test(found[1] ?? ''),
  }));
  const subjects = named.filter(({ isSubject }) => isSubject);
  const own = subjects.filter(({ isOwn }) => isOwn);
  // "…, and at 5 ms it was refused" has its pronoun after the mark.
  const clause =
    message
      .slice(from, to)
      .split(/[.;:] /)
      .at(-1)! + message.slice(to).split(/[.;:](?: |$)/)[0]!;
  const last = own.length > 0 ? own : subjects.slice(-1);
  const hasPronoun = /\b[Ii]ts?\b/.test(own.length > 0 ? clause.split(party).at(-1)! : clause);
  const owners = subjects.length === 0 ? named : hasPronoun ? subjects : last;
  return owners.map(({ name }) => name);
}

/**
 * An event involves its own node and both ends of its message, so a request's call counts when the store takes it. The
 * expiry of a lease involves its holder.
 */
function wrongNode(owners: readonly string[], { at, node, message }: TraceEvent, trace: Trace): string | null {
  const { lanes, ids, spans = [] } = trace;
  const holders = spans.filter(({ end }) => end?.how === 'expired' && end.at === at).map((span) => span.node);
  const nameOf = (lane: number): string => lanes?.[lane]?.split(' ').at(-1) ?? String(ids?.[lane] ?? lane);
  const involved = [node, ...(message ? [message.from, message.to] : holders)].map(nameOf);
  if (owners.length === 0 || owners.some((owner) => involved.includes(owner))) return null;
  return `an event of ${lanes?.[node] ?? `node ${nameOf(node)}`}, not of ${[...new Set(owners)].join(' or ')}`;
}
