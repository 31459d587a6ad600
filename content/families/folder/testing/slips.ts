/** Slips that a learner might make in one step of a shipped folder's lesson, as edits to that step's JavaScript. */
import { builtBySteps } from '#content/testing/follows-steps.ts';
import { applied, type Edit } from '#content/testing/mutants.ts';
import * as broadcast from './broadcast-by-steps.ts';
import * as register from './register-by-steps.ts';

const lessons = { 'quorum-register': register.javascript, 'causal-broadcast': broadcast.javascript };

export interface Slip {
  kata: keyof typeof lessons;
  /** The step in which the learner makes it, counted from 1. */
  step: number;
  /** Completes "a program that …". */
  name: string;
  edit: Edit;
}

type Row = readonly [step: number, name: string, ...edit: Edit];

const acknowledge = "this.environment.send(from, { type: 'stored', request });";
const save = 'this.environment.disk.save(this.copy);';
const askAgain = 'this.environment.setTimer(250, () => this.repeat(round));';
const writeBack = "this.ask({ type: 'store', request, copy: round.newest, isRead: true });";

const inTheRegister: Row[] = [
  [3, 'has no tie-break', ' || a.tieBreak - b.tieBreak', ''],
  [3, 'breaks ties by node', 'tieBreak: request', 'tieBreak: this.environment.id'],
  [3, 'acknowledges only newer copies', acknowledge, `if (this.copy === message.copy) ${acknowledge}`],
  [3, 'lets an equal counter win', ' || a.tieBreak - b.tieBreak) > 0', ') >= 0'],
  [4, 'counts from its own copy', 'round.newest.counter + 1', 'this.copy.counter + 1'],
  [4, 'takes the last answer', 'if (isNewer(message.copy, round.newest)) round.newest', 'round.newest'],
  [5, 'counts a repeat', 'heard.add(from)', 'heard.add(round.heard.has(from) ? 100 + round.heard.size : from)'],
  [5, 'mixes the rounds', "type === 'stored' && round", "(type === 'stored' || type === 'found') && round"],
  [6, 'asks again only three times', askAgain, `if ((round.tries = (round.tries ?? 0) + 1) < 4) ${askAgain}`],
  [6, 'repeats only queries', askAgain, `if (round.question.type === 'query') ${askAgain}`],
  [7, 'has no write-back', writeBack, 'this.environment.reply(request, round.newest.value);'],
  [7, 'takes half for a majority', 'size <= this.nodes.length / 2', 'size < this.nodes.length / 2'],
  [7, 'reads its own copy', 'round.question.copy.value', 'this.copy.value'],
  [7, 'writes back with a new counter', 'copy: round.newest,', 'copy: { ...copy, value: round.newest.value },'],
  [8, 'saves after it acknowledges', save, `${acknowledge} ${save}`],
  [8, 'never loads', 'environment.disk.load() ?? ', ''],
  [8, 'saves only the value', 'save(this.copy)', 'save({ value: this.copy.value, counter: 0, tieBreak: 0 })'],
];

const count = 'this.counts[ready.origin] = (this.counts[ready.origin] ?? 0) + 1;';
const deliver = 'this.environment.deliver(ready.value);';
const accept = 'this.accept(message.post);';
const spreadAgain = 'this.environment.setTimer(250, () => this.spread(post));';
const causes = 'Object.entries(one.counts)';

const inTheBroadcast: Row[] = [
  [3, 'delivers only one waiting post', count, `${count} break;`],
  [4, 'shares its counts with its posts', '{ ...this.counts }', 'this.counts'],
  [4, 'waits for only one cause', `${causes}.every(`, `${causes}.length === 0 || ${causes}.some(`],
  [4, 'skips a missing count', '(this.counts[id] ?? 0) >= count', '!(this.counts[id] < count)'],
  [5, 'forgets a delivered value', deliver, `${deliver} this.seen.delete(ready.value);`],
  [6, 'acknowledges no repeat', accept, `if (this.seen.has(message.post.value)) return; ${accept}`],
  [6, 'takes one acknowledgement for all', '.delete(from);', '.clear();'],
  [7, 'passes a post on only once', spreadAgain, `post.origin === this.environment.id && ${spreadAgain}`],
];

const slipsIn = (kata: Slip['kata'], rows: readonly Row[]): Slip[] =>
  rows.map(([step, name, ...edit]) => ({ kata, step, name, edit }));

export const slips: readonly Slip[] = [
  ...slipsIn('quorum-register', inTheRegister),
  ...slipsIn('causal-broadcast', inTheBroadcast),
];

/** The program with the slip, once the learner has written this many steps. */
export const slippedProgram = ({ kata, step, edit }: Slip, written = step): string =>
  applied([edit], builtBySteps(kata, 'javascript', lessons[kata])[written]!);
