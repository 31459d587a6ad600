/** Facts about rounds, in which a node asks others and waits for a majority of answers. */
import { counted } from '#contract/text/counted.ts';
import { type Finding, finding } from '#grader/check/finding.ts';
import {
  firstFound,
  holds,
  lacks,
  messageName,
  oncePerTimeline,
  type Fact,
  type Message,
  type Request,
  type Timeline,
} from './timeline.ts';
import { findStores } from './versions.ts';

/** The questions that a node sent in one event, and their retries. */
export interface Round {
  node: number;
  begunIn: number;
  questions: Message[];
  /** A program may serve several requests with one round. */
  requests: Request[];
}

export const findRounds = oncePerTimeline((timeline: Timeline): Round[] => {
  const rounds: Round[] = [];
  /** By node: its rounds since its start. */
  const lives = Array.from({ length: timeline.size }, (): Round[] => []);
  const latest = new Map<Request, Round>();
  for (const { event, node, kind, sent } of timeline.turns) {
    if (kind === 'crash') lives[node] = [];
    const own = lives[node]!;
    const retriable =
      kind === 'timer' ? own.filter((round) => round.requests.every((one) => latest.get(one) === round)) : [];
    const questions: Message[] = [];
    for (const message of sent.map(({ id }) => timeline.messages[id]!).filter(({ question }) => !question)) {
      const retried =
        retriable.findLast((round) => round.questions.some(({ text }) => text === message.text)) ??
        retriable.findLast((round) => haveSameForm(round.questions[0]!, message));
      (retried?.questions ?? questions).push(message);
    }
    if (questions.length === 0) continue;
    const round = { node, begunIn: event, questions, requests: servedBy(timeline, questions, own) };
    rounds.push(round);
    own.push(round);
    for (const request of round.requests) latest.set(request, round);
  }
  return rounds;
});

/** The requests that a new round is for. `earlier` are the node's rounds since its start. */
function servedBy(timeline: Timeline, questions: readonly Message[], earlier: readonly Round[]): Request[] {
  const { from: node, sentIn: event, text } = questions[0]!;
  const alive = timeline.requests.filter((one) => one.node === node && one.askedIn <= event && event <= one.endedIn);
  const open = alive.filter(({ endedIn }) => event < endedIn);
  const answered = timeline.received(event)?.question;
  const repeated = (question: Message): boolean => question === answered || (!answered && question.text === text);
  const continued = earlier.findLast((round) => round.questions.some(repeated))?.requests ?? [];
  const direct = alive.filter((one) => one.askedIn === event);
  const related = direct.length > 0 ? direct : alive.filter((one) => continued.includes(one));
  if (related.length === 0) return open;
  const waiting = open.filter((one) => earlier.every(({ requests }) => !requests.includes(one)));
  // A request that is answered as the round begins has not waited for it, although it needed to spread its value.
  const spreads = (request: Request): boolean =>
    timeline.values.some(
      (value) =>
        (value.request === request || value.text === JSON.stringify(request.reply?.value)) &&
        questions.includes(
          findStores(timeline, value).find((one) => one.from === node && one.sentIn >= request.askedIn)!,
        ),
    );
  const served = related.filter((one) => open.includes(one) || spreads(one));
  return served.length > 0 ? served : waiting;
}

/** The answers to the round that had come by event `last`, each with its event. */
const answersTo = (timeline: Timeline, { node, begunIn, questions }: Round, last: number) =>
  timeline.receipts(node, begunIn, last).filter(({ message }) => questions.includes(message.question!));

/** The nodes that had answered by event `last`. A node counts itself, unless its own question has yet to reach it. */
export function heardFrom(timeline: Timeline, round: Round, last: number): Set<number> {
  const heard = new Set(answersTo(timeline, round, last).map(({ message }) => message.from));
  const own = round.questions.filter(({ to }) => to === round.node);
  const hasReached = own.some(({ receivedIn }) => receivedIn.some((event) => event <= last));
  return own.length === 0 || hasReached ? heard.add(round.node) : heard;
}

/** A round that ended without a majority. It has no questions if the request got no round of its own. */
interface Short {
  request: Request;
  round: Round;
  endedIn: number;
  /** Undefined if the node replied then. */
  next: Round | undefined;
  heard: Set<number>;
}

/** A node may go back to an earlier round, as after a refusal or a time-out, and needs no majority for that. */
const startsAgain = (round: Round, all: readonly Round[]): boolean =>
  all.some((one) => one.begunIn < round.begunIn && haveSameForm(one.questions[0]!, round.questions[0]!));

const haveSameForm = (one: Message, other: Message): boolean =>
  one.type === other.type && Object.keys(Object(one.body)).join() === Object.keys(Object(other.body)).join();

/** "2 of 3 nodes, counting itself,". */
export const heardInWords = ({ size }: Timeline, { node }: Round, heard: ReadonlySet<number>): string =>
  `${heard.size} of ${counted(size, 'node')}${heard.has(node) ? ', counting itself,' : ''}`;

const findShortRounds = oncePerTimeline((timeline: Timeline): Short[] => {
  const rounds = findRounds(timeline);
  return timeline.requests
    .filter(({ takesReply }) => takesReply)
    .flatMap((request) => {
      const own = rounds.filter(({ requests }) => requests.includes(request));
      const none = { node: request.node, begunIn: request.askedIn, questions: [], requests: [request] };
      return (own.length > 0 ? own : [none]).flatMap((round, index): Short | [] => {
        const next = own[index + 1];
        if (next ? startsAgain(next, own) : !request.reply) return [];
        const endedIn = next?.begunIn ?? request.endedIn;
        const heard = heardFrom(timeline, round, endedIn);
        return heard.size < timeline.majority ? { request, round, endedIn, next, heard } : [];
      });
    });
});

/** Ends a sentence on what the node did too early. */
function endedEarly(timeline: Timeline, { request, round, endedIn, next, heard }: Short): Finding {
  const [question] = round.questions;
  const did = next ? `went on to ${messageName(next.questions[0]!)}` : `answered ${request.call}`;
  const lack = question
    ? finding`when only ${heardInWords(timeline, round, heard)} had answered the ${messageName(question)} that it sent ${timeline.at(round.begunIn)}`
    : 'without a round of questions for that request';
  const by = next ? next.questions[0]!.letter.flight : request.reply!.entry;
  return { ...finding`${timeline.capitalised(round.node)} ${did} ${timeline.at(endedIn)}, ${lack}.`, by };
}

export const tooFewAnswers: Fact = (timeline) => {
  // A read that asks nobody has a fact of its own.
  const short = findShortRounds(timeline).find(
    ({ round, request }) => round.questions.length > 0 || timeline.values.some((value) => value.request === request),
  );
  return short && endedEarly(timeline, short);
};

export const repeatedAnswer: Fact = (timeline) =>
  firstFound(findShortRounds(timeline), (short) => {
    const answers = answersTo(timeline, short.round, short.endedIn);
    return firstFound(answers, ({ message, event }) => {
      const first = answers.find((one) => one.message.from === message.from)!;
      if (first.event === event) return undefined;
      const who = `${timeline.capitalised(message.to)} got ${messageName(message)} from ${timeline.name(message.from)}`;
      return finding`${who} ${timeline.at(first.event)}, and again ${timeline.at(event)}. ${endedEarly(timeline, short)}`;
    });
  });

export const staleAnswer: Fact = (timeline) => {
  const rounds = findRounds(timeline);
  return firstFound(findShortRounds(timeline), (short) => {
    const { request, round, endedIn, heard } = short;
    /** An answer that another open request is waiting for may have gone to that one. */
    const isAwaited = (question: Message, event: number): boolean =>
      rounds.some(
        ({ questions, requests }) =>
          questions.includes(question) && requests.some((other) => other !== request && other.endedIn >= event),
      );
    const stale = timeline
      .receipts(round.node, round.begunIn + 1, endedIn)
      .findLast(
        ({ message: { question, from }, event }) =>
          question &&
          !round.questions.includes(question) &&
          (event === endedIn || (!heard.has(from) && !isAwaited(question, event))),
      );
    if (!stale) return undefined;
    const { message, event } = stale;
    const asked = message.question!;
    const crash = timeline.crashBetween(round.node, asked.sentIn, event);
    const sent = finding`${timeline.capitalised(round.node)} sent ${messageName(asked)} ${timeline.at(asked.sentIn)}`;
    const since = crash ? finding`, and crashed ${timeline.at(crash.event)}` : '';
    const answer = `${timeline.capitalised(message.from)}’s answer to that, ${messageName(message)}, arrived`;
    return finding`${sent}${since}. ${answer} ${timeline.at(event)}. ${endedEarly(timeline, short)}`;
  });
};

/** A node replies, or sends its own value in its only round, although a client has seen a value that it has not. */
export const askedNobody: Fact = (timeline) => {
  const rounds = findRounds(timeline);
  return firstFound(timeline.requests, (request) => {
    const { node, askedIn, endedIn, reply } = request;
    const own = rounds.filter(({ requests }) => requests.includes(request));
    const sent = own[0]?.questions.find(
      (question) => question.sentIn === askedIn && timeline.valuesIn(question).some((one) => one.request === request),
    );
    if (!reply || own.length > 1 || (endedIn !== askedIn && !sent)) return undefined;
    const known = timeline.receipts(node, 0, askedIn);
    const missed = timeline.values.find(
      (value) =>
        value.request.node !== node &&
        // If its write waited for nobody, the mistake lies there.
        value.request.endedIn !== value.request.askedIn &&
        known.every(({ message }) => lacks(message, value)) &&
        timeline.messages.some((message) => holds(message, value)) &&
        timeline.requests.some(
          (other) =>
            other.reply &&
            other.endedIn < askedIn &&
            (other === value.request || JSON.stringify(other.reply.value) === value.text),
        ),
    );
    if (!missed) return undefined;
    const did = sent ? `sent ${messageName(sent)} for` : 'answered';
    const at = timeline.at(askedIn, sent?.letter.flight ?? reply.entry);
    return finding`${timeline.capitalised(node)} ${did} ${request.call} at once, ${at}, without asking any node first. No message with ${missed.text} had reached it.`;
  });
};

/** A reply holds another request's value, which no majority has confirmed. */
export const unconfirmed: Fact = (timeline) =>
  firstFound(timeline.requests, (request) => {
    const { node, askedIn, endedIn, reply } = request;
    const value = timeline.values.find(({ text }) => text === JSON.stringify(reply?.value));
    if (!reply || !value || value.request === request || endedIn === askedIn) return undefined;
    // A write that was answered may have had its majority.
    if (value.request.reply && value.request.endedIn < endedIn) return undefined;
    const stores = findStores(timeline, value);
    const receipts = timeline.receipts(node, 0, endedIn).map(({ message }) => message);
    const answers = receipts.filter((one) => one.question && (!lacks(one, value) || stores.includes(one.question)));
    // A node that asks others to keep a value has kept it, unless it asks itself too.
    const asksItself = stores.some(({ from, to }) => from === to);
    const senders = asksItself ? [] : receipts.filter((one) => stores.includes(one));
    const holders = new Set([...answers, ...senders].map(({ from }) => from));
    const isOwn =
      receipts.some((one) => stores.includes(one)) ||
      timeline.saves.some((save) => save.node === node && save.savedIn <= endedIn && !lacks(save, value)) ||
      (stores.some(({ from }) => from === node) && !asksItself);
    if (isOwn) holders.add(node);
    if (stores.length === 0 || holders.size >= timeline.majority) return undefined;
    const answered = finding`${timeline.capitalised(node)} answered ${request.call} with ${value.text} ${timeline.at(endedIn, reply.entry)}`;
    return finding`${answered}. Its write had no reply yet, and only ${holders.size} of ${counted(timeline.size, 'node')} had confirmed ${value.text} to ${timeline.name(node)}${isOwn ? ', counting itself' : ''}.`;
  });
