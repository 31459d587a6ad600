/** Crosses ways of using `random()` with ways of keeping messages, right and wrong. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { byDepth } from '#contract/testing/depth.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import suite from '../index.ts';
import { lopsidedRuns } from './lopsided-runs.ts';

const solution = readFileSync(join(import.meta.dirname, '../../solutions/class-and-loops.ts'), 'utf8');

const usual = {
  draw: "process = pick(processes); kind = ['local', 'send', 'receive'][pick(queues[process].length ? 3 : 2)];",
  to: '(process + 1 + pick(processes - 1)) % processes',
  number: 'sent.length',
  post: 'queue.push(letter);',
  release: '',
  take: 'queue.shift()',
};
type Parts = Partial<typeof usual>;

function programOf(parts: Parts): string {
  const { draw, to, number, post, release, take } = { ...usual, ...parts };
  return `${solution.replace('export function simulate', 'function unused')}
  export function simulate({ processes, ticks, random }) {
    const pick = (n) => Math.floor(random() * n);
    const nodes = Array.from({ length: processes }, (_, id) => new Process(id, processes));
    const queues = nodes.map(() => []), trace = [], sent = [], held = [], due = [];
    const arrive = (letter) => letter && queues[letter.to].push(letter);
    for (let tick = 0; tick < ticks; tick++) {
      const delay = (letter, by) => (due[tick + 1 + Math.floor(by)] ??= []).push(letter);
      due[tick]?.forEach(arrive);
      ${release}
      while (trace.length === tick) {
        let process, kind;
        ${draw}
        if (kind === 'local') trace.push({ process, kind, ...nodes[process].localEvent() });
        else if (kind === 'send') {
          const to = ${to};
          if (to === process) continue;
          const queue = queues[to], letter = { message: ${number}, ...nodes[process].send(to) };
          sent.push(letter);
          ${post}
          trace.push({ process, kind, ...letter });
        } else if (queues[process].length > 0) {
          const queue = queues[process], letter = ${take};
          trace.push({ process, kind, message: letter.message, ...nodes[process].receive(letter) });
        }
      }
    }
    return trace;
  }`;
}

/** Replays each schedule from its data, up to the first that breaks a rule. */
function brokenBy(parts: Parts): string[] {
  const program = inProcessProgram(programOf(parts));
  for (const play of lopsidedRuns.directed) {
    const session = suite.open(program, {
      seed: 1,
      schedules: 1,
      effort: 0,
      replay: { seed: 1, schedule: play.asData() },
    });
    session.explore(1);
    const result = session.conclude();
    if (result.kind !== 'explored') return [result.kind];
    const broken = result.rules!.filter(({ outcome }) => outcome === 'broken');
    if (broken.length > 0) return broken.map(({ id }) => id);
  }
  return [];
}

const weighted = (send: number, receive: number) =>
  `process = pick(processes); const roll = random();
   kind = roll < ${send} ? 'send' : roll < ${send + receive} ? 'receive' : 'local';`;

const styles = Object.entries<Parts>({
  'takes the newest message': { take: 'queue.pop()' },
  'takes the oldest message': {},
  'takes any message': { take: 'queue.splice(pick(queue.length), 1)[0]' },
  'draws again, and favours sends': { draw: weighted(0.45, 0.35), to: 'pick(processes)' },
  'favours receives': { draw: weighted(0.2, 0.6), take: 'queue.pop()' },
  'draws process and kind at once': {
    draw: "const n = pick(3 * processes); process = n % processes; kind = ['receive', 'local', 'send'][(n - process) / processes];",
  },
  'draws lots for the process and the kind': {
    draw: `const winner = (all) => all.map((one) => [random(), one]).sort(([a], [b]) => a - b)[0][1];
      process = winner([...nodes.keys()]); kind = winner(['local', 'send', 'receive']);`,
  },
  'draws the kind first, from low bits': {
    draw: "kind = ['send', 'receive', 'local'][pick(2 ** 30) % 3]; process = pick(2 ** 30) % processes;",
  },
});

const right = Object.entries<Parts>({
  'queues at once': {},
  'delays by a few ticks': { post: 'delay(letter, pick(10));' },
  'delays until a coin falls': { post: 'let by = 0; while (random() < 0.7) by++; delay(letter, by);' },
  'delays some messages past the end': { post: 'delay(letter, random() < 0.2 ? 1000 : 0);' },
  'delays every tenth message past the end': { post: 'delay(letter, sent.length % 10 ? 0 : 1000);' },
  'delays longer if the queue is long': { post: 'delay(letter, 8 * queue.length);' },
  'has a slow link': { post: 'held.push(letter);', release: 'if (tick % 4 === 0) arrive(held.shift());' },
  'releases the newest by chance': { post: 'held.push(letter);', release: 'if (random() < 0.4) arrive(held.pop());' },
  'holds back what a full queue cannot take': {
    post: '(queue.length < 8 ? queue : held).push(letter);',
    release: 'if (random() < 0.02) arrive(held.shift());',
  },
  'takes the newest only from a long queue': { take: 'queue.length > 8 ? queue.pop() : queue.shift()' },
  'rarely receives': { draw: weighted(0.5, 0.05) },
  'has 400 numbers per sender': { number: '400 * process + sent.filter((m) => m.from === process).length' },
});

describe.each(byDepth(styles.slice(0, 1), styles))('a simulation that %s @slow', (_, style) => {
  test.each(right)('passes if it %s', (_, parts) => {
    expect(brokenBy({ ...style, ...parts })).toEqual([]);
  });

  test.each(
    byDepth([128], [3, 5, 64, 128]).flatMap((size) => [
      `if (queue.length < ${size}) queue.push(letter);`,
      `if (queue.push(letter) > ${size}) queue.shift();`,
    ]),
  )('fails with the queue `%s`', (post) => {
    expect(brokenBy({ ...style, post })).toEqual(['queued-messages-arrive']);
  });

  test.each([
    'sent.length % 350',
    '256 * process + sent.filter((m) => m.from === process).length',
    '300 * to + sent.filter((m) => m.to === to).length',
    '100 * (5 * process + to) + sent.filter((m) => m.from === process && m.to === to).length',
  ])('fails with the numbers `%s`', (number) => {
    expect(brokenBy({ ...style, number })).toContain('message-numbers-are-unique');
  });
});
