/** Turns the books' happenings into a diagram's marks and lines. */
import type { Line, Mark } from '#contract/game/steering.ts';
import { counted } from '#contract/text/counted.ts';
import type { Happening, History } from '../history.ts';
import { amountOf, clock } from '../phrases.ts';
import { callsTold } from '../play/event-log.ts';
import type { Call } from '../runs.ts';
import { doingText, effectWords, endText, heardText } from './call-words.ts';
import type { PaymentsGame } from './game.ts';
import { storeLaneOf, storeStroke } from './lanes.ts';

/** Shorter gaps in an opening get no mark. */
const gapMsMin = 5_000;

export class Drawing {
  readonly marks: Mark[] = [];
  readonly lines: Line[] = [];
  /** By happening: the mark that shows it, or stands for it. */
  readonly markOf: number[] = [];
  readonly #game: PaymentsGame;
  readonly #history: History;
  readonly #issued: Map<number, Call[]>;
  #move = 0;

  constructor(game: PaymentsGame) {
    const { happenings, calls } = (this.#history = game.context.books.history);
    this.#game = game;
    this.#issued = Map.groupBy(calls, ({ issuedIn }) => issuedIn);
    this.#opening(game.made[0]?.from ?? happenings.length);
    for (const { from, tookMs } of game.made) {
      const until = game.made[++this.#move]?.from ?? happenings.length;
      if (from === until) this.#wait(tookMs);
      for (let index = from; index < until; index++) this.markOf.push(this.#draw(happenings[index]!, index));
    }
  }

  /** Adds a call's line, and returns its index. A call made during a long poll leaves from an earlier mark. */
  lineFor(call: Call, endedAt: number | null): number {
    const latest = this.markOf[call.issuedIn]!;
    const sentAt = this.marks.findLastIndex(({ lane }, index) => lane === call.request && index <= latest);
    return this.lines.push({ sentAt, to: this.#laneOf(call), endedAt }) - 1;
  }

  #opening(handedOver: number): void {
    const { happenings } = this.#history;
    const folded = foldedCalls(this.#history, handedOver);
    let shownAt = 0;
    let isFolding = false;
    happenings.slice(0, handedOver).forEach((one, index) => {
      const isFolded = 'call' in one && folded.has(one.call);
      isFolding ||= isFolded || Boolean(this.#history.unwritten.get(index)?.reads);
      if (isFolded) return void this.markOf.push(this.marks.length - 1);
      if (isFolding) this.#wait(one.at - shownAt, { detail: 'with further calls' });
      else if (one.at - shownAt >= gapMsMin) this.#wait(one.at - shownAt);
      shownAt = one.at;
      isFolding = false;
      this.markOf.push(this.#draw(one, index));
    });
  }

  /** A request's mark says what it learns, and then what it does. */
  #draw(one: Happening, index: number): number {
    const doing = (request: number) =>
      doingText((this.#issued.get(index) ?? []).filter((call) => call.request === request && call.issuedAt === one.at));
    switch (one.kind) {
      case 'arrival':
        return this.#mark(one.run.index, `to pay ${amountOf(one.run.plan)}`, {
          detail: doing(one.run.index),
          stroke: 'plain',
        });
      case 'effect': {
        const { call, failed, entries } = one;
        const { title, detail } = effectWords(call, failed);
        const look: Partial<Mark> =
          call.verb === 'charge'
            ? { sign: call.moved ? 'charge' : 'event' }
            : { stroke: storeStroke(this.#history, entries) };
        const mark = this.#mark(this.#laneOf(call), title, { detail, ...look });
        this.lineFor(call, mark);
        return mark;
      }
      case 'settled': {
        const { call } = one;
        if (call.answerLost) this.#loseAnswer(call);
        const mark = this.#mark(call.request, heardText(call), { detail: doing(call.request) });
        const answer = call.refused || call.outcome!.kind !== 'answered' ? 'no' : 'yes';
        if (call.effectIn !== null && !call.answerLost) this.lines.push({ ...this.#answer(call, mark), answer });
        return mark;
      }
      case 'unheard':
        this.#loseAnswer(one.call);
        return this.#mark(one.call.request, `${one.call.name}: no answer`, { detail: 'retries in its library' });
      case 'failover':
        return this.#mark(storeLaneOf(this.#game), 'fails over', {
          sign: 'restart',
          detail: `${counted(one.undone.length, 'write')} lost`,
          stroke: storeStroke(this.#history, one.entries),
        });
      case 'killed':
        if (one.lost && one.call.verb !== 'sleep')
          this.lineFor(one.call, this.#mark(null, 'call lost', { sign: 'drop' }));
        return this.#mark(one.call.request, 'is killed', { sign: 'crash', stroke: 'down' });
      case 'end': {
        const { said } = this.#game.servers.invocations[one.run.index]!;
        // An answer shares the row of the turn that gave it.
        const last = this.marks.at(-1)!;
        const turn = said && last.lane === one.run.index ? this.marks.pop() : undefined;
        const ending = endText(said);
        return this.#mark(one.run.index, ending, { ...(turn && { ...turn, detail: ending }), stroke: 'absent' });
      }
    }
  }

  #mark(lane: number | null, title: string, more: Partial<Mark>): number {
    return this.marks.push({ move: this.#move, lane, sign: 'event', title, ...more }) - 1;
  }

  #wait(ms: number, more: Partial<Mark> = {}): void {
    this.#mark(null, `${clock(ms)} later`, { sign: 'wait', ...more });
  }

  #answer({ effectIn, request }: Call, endedAt: number): Line {
    return { sentAt: this.markOf[effectIn!]!, to: request, endedAt };
  }

  #loseAnswer(call: Call): void {
    this.lines.push(this.#answer(call, this.#mark(null, 'answer lost', { sign: 'drop' })));
  }

  #laneOf({ verb }: Call): number {
    return storeLaneOf(this.#game) + (verb === 'charge' ? 1 : 0);
  }
}

/** How many of each request's last calls stay, and how many of the first charges. */
const keptMax = 4;

/**
 * The middle of each request's calls, among those that settled before the happening at index `handedOver`. The diagram
 * only counts these, so that a handler that polls cannot fill it.
 */
function foldedCalls({ runs, ledger }: History, handedOver: number): Set<Call> {
  const charges = ledger.slice(0, keptMax);
  const middles = runs.flatMap(({ calls }) =>
    calls.filter(({ settledIn }) => settledIn >= 0 && settledIn < handedOver).slice(callsTold, -keptMax),
  );
  return new Set(middles.filter((call) => !charges.includes(call)));
}
