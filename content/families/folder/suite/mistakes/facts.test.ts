// @slow
/** Reads each fact's sentence as a learner would, and checks every claim in it against the trace that the viewer shows. */
import { expect, test } from 'vitest';
import type { EventNotes } from '#contract/folder/event-notes.ts';
import { byDepth } from '#contract/testing/depth.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import type { FactName } from '../../kit.d.ts';
import { factNames } from '../author/fact-names.ts';
import type { Played } from '../play/findings.ts';
import { explored } from '../testing/toy.ts';
import { facts } from './facts.ts';
import { wrongPrograms } from './testing/wrong-programs.ts';
import { Timeline } from './timeline.ts';

const text = (value: unknown) => JSON.stringify(value) ?? '';
const callText = ({ name, arguments: given }: { name: string; arguments: unknown[] }) =>
  `${name}(${given.map(text).join(', ')})`;

/** A trace up to the breach, with nodes by their ids. */
function reading({ events: all, ids, nodes }: Trace, length: number) {
  const id = (lane: number) => ids?.[lane] ?? lane;
  const withIds = (message: TraceMessage) => ({ ...message, from: id(message.from), to: id(message.to) });
  const events = all.slice(0, length).map((event, index) => ({
    ...(event.ledger as EventNotes),
    index,
    at: event.at,
    kind: event.kind,
    node: id(event.node),
    got: event.message && withIds(event.message),
    sent: (event.sent ?? []).map(withIds),
  }));
  const sent = events.flatMap((event) => event.sent.map((message) => ({ ...message, event })));
  /** The message on which this one was sent. */
  const trigger = (message: { id: number }) => sent.find((one) => one.id === message.id)!.event.got;
  const sentIn = (message: { id: number }) => sent.find((one) => one.id === message.id)!.event;
  return { events, sent, trigger, sentIn, nodes };
}
type Reading = ReturnType<typeof reading>;
type Event = Reading['events'][number];

const isCopy = (one: TraceMessage, other: TraceMessage) =>
  text([one.type, one.body]) === text([other.type, other.body]);
const has = (json: unknown, value: string) => text(json).includes(value);
/** `{"a":1}` is part of the message or state, perhaps among further fields. */
const hasFields = (json: unknown, fields = '{}') =>
  Object.entries(JSON.parse(fields) as object).every(([key, field]) => has(json, `${text(key)}:${text(field)}`));
const replies = (event: Event, call: string) => (event.replies ?? []).filter((one) => callText(one) === call);
const diskBefore = ({ events }: Reading, { node, index }: Event) =>
  events.findLast((one) => one.node === node && one.index < index && 'saved' in one)?.saved;

const roundOf = ({ body }: TraceMessage) => (body as { round?: unknown } | undefined)?.round;
/** A retry names the same round, but may carry a value that its sender has learned since. */
const isRetry = (first: TraceMessage, later: TraceMessage) =>
  isCopy(first, later) ||
  (first.type === later.type && roundOf(first) !== undefined && roundOf(first) === roundOf(later));

/** Whether just `count` nodes had by then answered the question of this type that `begun` sent, or its retries. */
function wasAnsweredBy(trace: Reading, begun: Event, until: Event, type: string, count: number, countsItself: boolean) {
  const questions = begun.sent.filter((one) => one.type === type);
  const heard = trace.events
    .filter(({ node, index, got }) => node === until.node && index <= until.index && got)
    .filter(({ got }) => {
      const asked = trace.trigger(got!);
      return (
        asked?.from === until.node &&
        trace.sentIn(asked).index >= begun.index &&
        questions.some((one) => isRetry(one, asked))
      );
    })
    .map(({ got }) => got!.from);
  return (
    begun.node === until.node &&
    questions.length > 0 &&
    new Set(countsItself ? [...heard, until.node] : heard).size === count
  );
}

/** `did` as in "answered “query” with", "answered read() with" or "saved". */
function shows(event: Event, did: string, value: string, version?: string) {
  const [, question, call] = /^answered (?:“(.+)”|(.+)) with$/.exec(did) ?? [];
  const shown = call
    ? replies(event, call).map((one) => one.value)
    : question
      ? event.sent.map(({ body }) => body)
      : [event.saved];
  return (!question || event.got?.type === question) && shown.some((one) => has(one, value) && hasFields(one, version));
}

const parts = {
  N: '[Nn]ode (\\d+)',
  T: '“([^”]+)”',
  V: '("[^"]+"|null)',
  W: '("[^"]+"|null)(?: \\((\\{.*?\\})\\))?',
  C: '(\\w+\\(.*?\\))',
  K: '(\\d+) of (\\d+) nodes?',
  D: '(saved|answered \\S+ with)',
  '@': 'at [\\d.]+ ms',
};

/** Gets the sentence's parts, the events that it cites, and the trace. Earlier sentences' events are `before`. */
type Claim = (found: string[], cited: Event[], trace: Reading, before: { cited: Event[]; text: string }) => unknown;

/** One entry per sentence that a fact can say. Capitals stand for the `parts`. */
const claims: Record<string, Claim> = {
  '<N> (?:went on to <T>|answered <C>) <@>, when only <K>(, counting itself,)? had answered the <T> that it sent <@>\\.':
    ([node, next, call, count, size, itself, type], [event, begun], trace) =>
      event!.node === +node! &&
      (call ? replies(event!, call).length > 0 : event!.sent.some((one) => one.type === next)) &&
      +size! === trace.nodes &&
      2 * +count! <= trace.nodes &&
      wasAnsweredBy(trace, begun!, event!, type!, +count!, itself !== undefined),
  '<N> answered <C> <@>, without a round of questions for that request\\.': ([node, call], [event], trace) =>
    event!.node === +node! &&
    replies(event!, call!).some(({ id }) => {
      const asked = trace.events.find(({ request }) => request?.id === id)!;
      const isNew = (message: TraceMessage) =>
        !trace.sent.some((one) => one.event.index < asked.index && isCopy(one, message));
      // Answers and retries ask nothing, nor do the rounds of its other requests.
      const others = trace.events.some((one) => one.request && one.node === asked.node && one !== asked);
      const since = trace.sent.filter(
        ({ from, event: { index } }) => from === asked.node && index >= asked.index && index < event!.index,
      );
      return others || since.every((one) => one.to === one.event.got?.from || !isNew(one));
    }),
  '<N> got <T> from <N> <@>, and again <@>\\.': ([node, type, from], cited) =>
    cited[0]!.index < cited[1]!.index &&
    cited.every(({ node: own, got }) => own === +node! && got?.type === type && got!.from === +from!),
  '<N> sent <T> <@>(, and crashed <@>)?\\.': ([node, type, crashed], [event, crash]) =>
    event!.node === +node! &&
    event!.sent.some((one) => one.type === type) &&
    (!crashed || (crash!.kind === 'crash' && crash!.node === +node! && crash!.index > event!.index)),
  '<N>’s answer to that, <T>, arrived <@>\\.': ([from, type], [event], trace, { cited }) =>
    event!.got?.from === +from! && event!.got.type === type && trace.sentIn(trace.trigger(event!.got)!) === cited[0],
  '<N> (?:sent <T> for|answered) <C> at once, <@>, without asking any node first\\.': ([node, type, call], [event]) =>
    event!.node === +node! &&
    callText(event!.request!) === call &&
    (type ? event!.sent.some((one) => one.type === type) : replies(event!, call).length > 0),
  'No message with <V> had reached it\\.': ([value], _, { events }, { cited: [event] }) =>
    events.every(({ node, index, got }) => node !== event!.node || index > event!.index || !has(got?.body, value!)),
  '<N> answered <C> with <V> <@>\\.': ([node, call, value], [event]) =>
    event!.node === +node! && replies(event!, call!).some((one) => text(one.value) === value),
  'Its write had no reply yet, and only <K> had confirmed <V> to <N>(, counting itself)?\\.': (
    [count, size, value, node, itself],
    _,
    trace,
    { cited: [reply] },
  ) => {
    const earlier = trace.events.slice(0, reply!.index + 1);
    const isAnswer = (message: TraceMessage) => trace.sentIn(message).sent.length === 1;
    const confirms = (message: TraceMessage) =>
      isAnswer(message)
        ? has(message.body, value!) || (message.type === 'stored' && has(trace.trigger(message)?.body, value!))
        : has(message.body, value!) &&
          message.type === 'store' &&
          trace.sentIn(message).sent.every(({ from, to }) => from !== to);
    const confirmed = earlier.flatMap(({ node: own, got }) =>
      own === +node! && got && got.type !== 'query' && confirms(got) ? got.from : [],
    );
    return (
      +size! === trace.nodes &&
      2 * +count! <= trace.nodes &&
      new Set(itself ? [...confirmed, +node!] : confirmed).size <= +count! &&
      earlier.slice(0, -1).every((one) => (one.replies ?? []).every((write) => !has(write.arguments, value!)))
    );
  },
  '<N> sent <V> with (\\{.*?\\}) <@>\\.': ([node, value, version], [event]) =>
    event!.node === +node! && event!.sent.some(({ body }) => has(body, value!) && hasFields(body, version)),
  '<N> (?:(got|saved) <W>|answered <C>) <@>, but <D> <W> <@>\\.': (
    [node, how, value, version, call, did, kept, keptVersion],
    [first, second],
    { events },
  ) => {
    const source = how === 'got' ? first!.got?.body : first!.saved;
    return (
      [first, second].every((one) => one!.node === +node!) &&
      (call ? replies(first!, call).length > 0 : has(source, value!) && hasFields(source, version)) &&
      shows(second!, did!, kept!, keptVersion) &&
      first!.index <= second!.index &&
      events.slice(first!.index, second!.index).every((one) => one.kind !== 'crash' || one.node !== +node!)
    );
  },
  'A client had seen <V> take effect before <C> began\\.': ([value, call], _, { events }) =>
    events
      .slice(
        0,
        events.findIndex(({ request }) => request && callText(request) === call),
      )
      .some((one) => one.replies?.some((reply) => has([reply.arguments, reply.value], value!))),
  '<N> sent <T> for <V> <@>\\.': ([node, type, value], [event]) =>
    event!.node === +node! && event!.sent.some((one) => one.type === type && has([one.body, event!.got?.body], value!)),
  '<N> answered <C> <@>\\.': ([node, call], [event]) => event!.node === +node! && replies(event!, call!).length > 0,
  'It crashed <@>, and its disk lacked <V>\\.': ([value], [crash], trace, { cited: [earlier] }) =>
    crash!.kind === 'crash' &&
    crash!.node === earlier!.node &&
    crash!.index > earlier!.index &&
    !has(diskBefore(trace, crash!), value!),
  '<N> got (?:<T>|<C>) <@>, and (?:sent <T>|(reported a result))\\.': ([node, type, call, sent], [event]) =>
    event!.node === +node! &&
    (type ? event!.got?.type === type : callText(event!.request!) === call) &&
    (sent ? event!.sent.some((one) => one.type === sent) : (event!.replies ?? event!.outputs) !== undefined),
  'It crashed <@>, and had saved nothing since\\.': (_, [crash], { events }, { cited: [first] }) =>
    crash!.kind === 'crash' &&
    crash!.node === first!.node &&
    events.slice(first!.index, crash!.index).every((one) => one.node !== crash!.node || !('saved' in one)),
  '<N> restarted <@> with (.+?)(…)? on its disk, but <D> <W> <@>\\.': (
    [node, disk, , did, value, version],
    [restart, event],
    trace,
  ) =>
    restart!.kind === 'restart' &&
    [restart, event].every((one) => one!.node === +node!) &&
    text(diskBefore(trace, restart!)).startsWith(disk!) &&
    shows(event!, did!, value!, version),
  '<N> sent <T>(?: with <V>)? to <N>(?: for the last time)? <@>\\. (?:It|(The answer, sent <@>,)) never arrived, and <N> did not send it again in time\\.':
    ([node, type, value, to, hasAnswer], [event, answer], trace) =>
      event!.node === +node! &&
      event!.sent.some((message) => {
        const lost = hasAnswer
          ? answer!.sent.filter((one) => one.to === +node! && answer!.got?.id === message.id)
          : [message];
        const later = trace.sent.filter((one) => one.id > message.id && one.from === +node! && one.to === +to!);
        return (
          message.type === type &&
          message.to === +to! &&
          has(message.body, value ?? '') &&
          lost.some(({ id }) => trace.events.every(({ got }) => got?.id !== id)) &&
          !later.some((one) => isCopy(one, message))
        );
      }),
  '<N> got <T> from <N> <@>, and sent no answer\\.': ([node, type, from], [event]) =>
    event!.node === +node! &&
    event!.got?.type === type &&
    event!.got!.from === +from! &&
    event!.sent.every((one) => one.to !== +from! || one.type === type),
  '<N> got <T> from <N> <@>, in answer to its <T>\\. It still sent the same again <@>\\.': (
    [node, type, from, question],
    [event, again],
    trace,
  ) => {
    const asked = trace.trigger(event!.got!)!;
    return (
      [event, again].every((one) => one!.node === +node!) &&
      event!.got!.type === type &&
      asked.type === question &&
      again!.index >= event!.index &&
      again!.sent.some((one) => one.to === +from! && isCopy(one, asked))
    );
  },
  '<N> sent <T> for <C> <@>\\. <K>(, counting itself,)? had answered <@>, but it kept waiting\\.': (
    [node, type, call, count, size, itself],
    [event, enough],
    trace,
  ) =>
    [event, enough].every((one) => one!.node === +node!) &&
    +size! === trace.nodes &&
    2 * +count! > trace.nodes &&
    wasAnsweredBy(trace, event!, enough!, type!, +count!, itself !== undefined) &&
    trace.events.some(
      ({ request, node: own }) =>
        own === +node! &&
        request &&
        callText(request) === call &&
        trace.events.every((one) => !one.replies?.some(({ id }) => id === request.id)),
    ),
  '<N> had <V> <@> and kept running, but sent <N> no message with it\\.': ([node, value, to], [event], trace) =>
    event!.node === +node! &&
    has([event!.request, event!.outputs], value!) &&
    trace.events.every((one) => !one.forGood || one.node !== +node!) &&
    trace.sent.every((one) => one.from !== +node! || one.to !== +to! || !has(one.body, value!)),
  '<N> got <V> <@>, but never handed it to its application\\.': ([node, value], [event], { events }) =>
    event!.node === +node! &&
    has([event!.request, event!.got?.body], value!) &&
    events.every((one) => one.node !== +node! || !has(one.outputs, value!)),
};

const patterns = Object.entries(claims).map(([pattern, claim]) => ({
  pattern: new RegExp(`^${pattern.replaceAll(/<(.)>/g, (_, part: keyof typeof parts) => parts[part])}(?: |$)`),
  claim,
}));

/** The first sentence that is false, or that no claim reads. */
function falseSentence(message: string, cited: Event[], trace: Reading): string | undefined {
  const before = { cited: [] as Event[], text: '' };
  for (let rest = message; rest !== ''; rest = message.slice(before.text.length)) {
    const { pattern, claim } = patterns.find((one) => one.pattern.test(rest)) ?? {};
    const [sentence, ...found] = pattern?.exec(rest) ?? [];
    if (!sentence) return `Unknown: ${rest}`;
    const times = [...sentence.matchAll(/at ([\d.]+) ms/g)].map(([, ms]) => Number(ms));
    const own = cited.slice(before.cited.length, before.cited.length + times.length);
    if (own.some(({ at }, index) => Math.abs(at - times[index]!) > 0.1) || !claim!(found, own, trace, before))
      return sentence;
    before.cited.push(...own);
    before.text += sentence;
  }
  return before.cited.length === cited.length ? undefined : 'It cites an event that it does not name.';
}

test('every sentence of every fact is true of its trace', () => {
  const stated = new Set<FactName>();
  const wrong: string[] = [];
  for (const { name, open } of wrongPrograms) {
    const kata = open();
    const plays = Array.from({ length: byDepth(20, 300) }, (_, index) => kata.scheduleAt(index));
    // Few schedules show these bugs, so their counterexamples come too.
    if (['never loads', 'no-relay', 'counts from its own copy'].includes(name))
      plays.push(kata.fromData(explored(kata, 500).violations[0]!.counterexample.schedule));
    for (const [index, play] of plays.entries()) {
      const outcome = kata.play(play);
      if (outcome.kind === 'crashed') continue;
      const played = outcome.observed as Played;
      // A fact must be true in any execution, also in one that breaks no rule.
      const [breach = { message: '', causes: [Math.min(played.turns.length, 150) - 1], cited: [] }] =
        played.findings.values();
      const timeline = Timeline.upTo(played, breach);
      if (!timeline) continue;
      const trace = reading(outcome.trace(), timeline.turns.length);
      // A trace cuts long values short.
      if (has(trace.events, '…')) continue;
      for (const [id, fact] of Object.entries(facts)) {
        const found = fact(timeline);
        if (!found) continue;
        stated.add(id as FactName);
        const sentence = falseSentence(
          found.message,
          found.causes.map((event) => trace.events[event]!),
          trace,
        );
        if (sentence) wrong.push(`${name}, schedule ${index}, ${id}: ${sentence}`);
      }
    }
  }
  expect(wrong).toEqual([]);
  expect([...stated].sort()).toEqual(factNames.toSorted());
});
