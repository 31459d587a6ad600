/** Mutants that leave too little to chance: one bug each, with the rule that must kill it. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

/** Edits that give a tick to a queued message whenever the condition holds. */
const hurryingIf = (condition: string): Edit[] => [
  [
    'const process = pick(processes);',
    [
      'const waiting = queues.flatMap((queue, to) => queue.map(() => to));',
      `const hurry = ${condition};`,
      'const process = hurry ? waiting[pick(waiting.length)] : pick(processes);',
    ],
  ],
  ['const kind = choices[pick(choices.length)];', "const kind = hurry ? 'receive' : choices[pick(choices.length)];"],
];

export default mutants({
  'last-process-never-moves': {
    of: 'private-fields.ts',
    killedBy: 'every-kind-occurs',
    bug: 'The index of the process is drawn from one too few.',
    edits: [['draw(processes)', 'draw(Math.max(1, processes - 1))']],
  },
  'never-receives': {
    of: 'plain-prototypes.js',
    killedBy: 'every-kind-occurs',
    bug: 'The queue is looked at with the wrong index, and nothing is ever received.',
    edits: [['inbox[at].length > 0', 'inbox[processes]']],
  },
  'only-three-processes': {
    of: 'draw-again.js',
    killedBy: 'every-kind-occurs',
    bug: 'Written for three processes and no others.',
    edits: [['const process = die(processes);', 'const process = die(Math.min(3, processes));']],
  },
  'sends-to-the-next-only': {
    of: 'class-and-loops.ts',
    killedBy: 'every-pair-exchanges-messages',
    bug: 'A message always goes to the next process in the circle.',
    edits: [['process + 1 + pick(processes - 1)', 'process + 1']],
  },
  'takes-turns': {
    of: 'class-and-loops.ts',
    killedBy: 'any-process-may-come-next',
    bug: 'Processes move in turn; only what they do is random.',
    edits: [['pick(processes)', 'tick % processes']],
  },
  'ignores-the-randomness': {
    of: 'plain-prototypes.js',
    killedBy: 'randomness-decides',
    bug: 'A generator with a fixed seed is used in place of the one given.',
    edits: [
      [
        'export function simulate({ processes, ticks, random }) {',
        [
          'export function simulate({ processes, ticks }) {',
          '  let state = 42;',
          '  const random = () => (state = (state * 48271) % 2147483647) / 2147483647;',
        ],
      ],
    ],
  },
  'seeds-a-generator-of-its-own': {
    of: 'class-and-loops.ts',
    killedBy: 'randomness-decides',
    bug: 'The first random number seeds a generator that makes all others.',
    edits: [
      [
        'const pick = (n: number) => Math.floor(random() * n);',
        [
          'let state = 1 + Math.floor(random() * 2147483645);',
          'const pick = (n: number) => {',
          '  state = (state * 48271) % 2147483647;',
          '  return Math.floor((state / 2147483647) * n);',
          '};',
        ],
      ],
    ],
  },
  'a-thousand-seeds': {
    of: 'plain-prototypes.js',
    killedBy: 'randomness-decides',
    bug: 'A generator of its own starts from one of a thousand seeds.',
    edits: [
      [
        'export function simulate({ processes, ticks, random }) {',
        [
          'export function simulate({ processes, ticks, random: chance }) {',
          '  let state = 1 + Math.floor(chance() * 1000);',
          '  const random = () => (state = (state * 48271) % 2147483647) / 2147483647;',
        ],
      ],
    ],
  },
  'drops-what-was-sent-later': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'Taking a message out of the queue takes out all that came after it.',
    edits: [['splice(pick(queues[process].length), 1)[0]', 'splice(pick(queues[process].length))[0]']],
  },
  'drops-what-waits-beside': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'A process that receives a message throws away the rest of its queue.',
    edits: [
      [
        'const { id, message } = queues[process].splice(pick(queues[process].length), 1)[0];',
        ['const { id, message } = queues[process][pick(queues[process].length)];', 'queues[process] = [];'],
      ],
    ],
  },
  'receives-from-a-crowd-only': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'A queue of one is taken for an empty one.',
    edits: [['queues[process].length > 0', 'queues[process].length > 1']],
  },
  'delivers-everything-at-the-end': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'The last ticks go to the messages that are still queued.',
    edits: hurryingIf('waiting.length >= ticks - tick'),
  },
  'delivers-everything-after-a-long-run': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'The last ticks of a long run go to the messages that are still queued.',
    edits: hurryingIf('ticks > 100 && waiting.length >= ticks - tick'),
  },
  'pair-delivers-everything-after-a-long-run': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Most of the last ticks of a long run of two processes go to the messages that are still queued.',
    edits: hurryingIf('processes === 2 && ticks > 100 && waiting.length >= ticks - tick && random() < 0.8'),
  },
  'flushes-every-hundred-ticks': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'After every hundred ticks, the next eight go to queued messages.',
    edits: hurryingIf('tick >= 100 && tick % 100 < 8 && waiting.length > 0'),
  },
  'takes-turns-in-long-runs': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'In a long run, processes move in turn.',
    edits: [['const process = pick(processes);', 'const process = ticks > 100 ? tick % processes : pick(processes);']],
  },
  'runs-out-of-messages': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Nothing is sent after the first 32 messages.',
    edits: [['if (processes > 1) choices', 'if (processes > 1 && nextId < 32) choices']],
  },
  'settles-on-one-receiver': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'After a hundred ticks, a message always goes to the next process.',
    edits: [['process + 1 + pick(processes - 1)', 'process + 1 + (tick < 100 ? pick(processes - 1) : 0)']],
  },
  'short-runs-stay-local': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Nothing is sent in a run that seems too short for messages.',
    edits: [['if (processes > 1) choices', 'if (processes > 1 && ticks >= 10) choices']],
  },
  'delivers-most-at-the-end': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Most of the last ticks go to the messages that are still queued.',
    edits: hurryingIf('waiting.length >= ticks - tick && random() < 0.7'),
  },
  'receivers-take-turns': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'The message number decides the receiver.',
    edits: [['process + 1 + pick(processes - 1)', 'process + 1 + (nextId % (processes - 1))']],
  },
  'each-sender-goes-round': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Each process sends to the others in turn.',
    edits: [
      [
        'process + 1 + pick(processes - 1)',
        'process + 1 + (trace.filter((e) => e.process === process && e.kind === "send").length % (processes - 1))',
      ],
    ],
  },
  'replies-to-the-last-sender': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'A process that has received a message always sends to its sender.',
    edits: [
      ['let nextId = 0;', ['let nextId = 0;', 'const lastSender: number[] = [];']],
      ['const to = (process', 'const to = lastSender[process] ?? (process'],
      ['length), 1)[0];', ['length), 1)[0];', 'lastSender[process] = message.from;']],
    ],
  },
  'keeps-one-partner-per-run': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Each process draws its receiver once, before the first tick.',
    edits: [
      ['process + 1 + pick(processes - 1)', 'process + 1 + offsets[process]'],
      ['let nextId = 0;', ['let nextId = 0;', 'const offsets = nodes.map(() => pick(processes - 1));']],
    ],
  },
  'empties-its-queue-in-one-go': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'A process that receives goes on to receive its whole queue, one message per tick.',
    edits: [
      [
        'const process = pick(processes);',
        [
          'const last = trace[tick - 1];',
          "const goesOn = last?.kind === 'receive' && queues[last.process].length > 0;",
          'const process = goesOn ? last.process : pick(processes);',
        ],
      ],
      [
        'const kind = choices[pick(choices.length)];',
        "const kind = goesOn ? 'receive' : choices[pick(choices.length)];",
      ],
    ],
  },
  'opens-with-fixed-receivers': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'In the first ticks, a message always goes to the next process.',
    edits: [['process + 1 + pick(processes - 1)', 'process + 1 + (tick < 6 ? 0 : pick(processes - 1))']],
  },
  'winds-down-by-receiving': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'In the last five ticks of all but short runs, a process with a queued message always receives.',
    edits: [
      [
        'const kind = choices[pick(choices.length)];',
        "const kind = ticks > 20 && tick >= ticks - 5 && choices.includes('receive') ? 'receive' : choices[pick(choices.length)];",
      ],
    ],
  },
  'receives-last-if-it-can': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'On the last tick, a process with a queued message always receives.',
    edits: [
      [
        'const kind = choices[pick(choices.length)];',
        "const kind = tick === ticks - 1 && choices.includes('receive') ? 'receive' : choices[pick(choices.length)];",
      ],
    ],
  },
  'sends-nothing-at-the-end': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Nothing is sent on the last tick, because it could not arrive.',
    edits: [['if (processes > 1) choices', 'if (processes > 1 && tick < ticks - 1) choices']],
  },
  'last-tick-goes-to-a-receiver': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'The last tick goes to a process with a queued message, if there is one.',
    edits: [
      [
        'const process = pick(processes);',
        [
          'const waiting = queues.flatMap((queue, to) => queue.map(() => to));',
          'const process = tick === ticks - 1 && waiting.length > 0 ? waiting[pick(waiting.length)] : pick(processes);',
        ],
      ],
    ],
  },
  'first-process-opens': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'The first event always belongs to process 0.',
    edits: [['const process = pick(processes);', 'const process = tick === 0 ? 0 : pick(processes);']],
  },
  'opens-with-a-send': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'The first event is always a send, to get things going.',
    edits: [
      [
        'const kind = choices[pick(choices.length)];',
        "const kind = tick === 0 && processes > 1 ? 'send' : choices[pick(choices.length)];",
      ],
    ],
  },
  'warms-up-before-receiving': {
    of: 'class-and-loops.ts',
    killedBy: 'every-tick-is-random',
    bug: 'Nothing is received in the first three ticks.',
    edits: [['queues[process].length > 0', 'tick > 2 && queues[process].length > 0']],
  },
  'one-message-in-flight': {
    of: 'class-and-loops.ts',
    killedBy: 'queued-messages-arrive',
    bug: 'Nobody sends while a message is in flight.',
    edits: [['if (processes > 1) choices', 'if (processes > 1 && queues.flat().length === 0) choices']],
  },
});
