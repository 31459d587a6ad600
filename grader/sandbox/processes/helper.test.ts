import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { createHelper, type Attempt, type HelperProcess } from './helper.ts';

const used = vi.hoisted(() => ({ cpuMs: 0 }));
vi.mock('./process-usage.ts', () => ({ readUsage: async () => ({ ...used, residentMib: 0 }) }));

const answered: Attempt<string> = { kind: 'answered', answer: 'fine', spent: false };
const exhausted: Attempt<string> = { kind: 'exhausted', resource: 'time', limit: 9 };
const lost: Attempt<string> = { kind: 'lost', note: 'killed' };
type Life = Attempt<string>[] | 'does not start';

/** Scripted processes: each one that starts gets the next life, and the last life repeats. */
function scripted(...lives: Life[]) {
  const seen = { started: 0, asked: [] as string[] };
  const ends: (() => void)[] = [];
  const open = (): HelperProcess<string, string> => {
    const life = lives[Math.min(seen.started, lives.length - 1)]!;
    const number = (seen.started += 1);
    const answers = life === 'does not start' ? [] : [...life];
    const gone = new Promise<void>((resolve) => ends.push(resolve));
    return {
      ready: life === 'does not start' ? Promise.reject(new Error('no memory')) : Promise.resolve(),
      attempt: async (text) => {
        seen.asked.push(`${text} of ${number}`);
        return answers.shift()!;
      },
      gone,
      pid: () => undefined,
      kill: async () => ends[number - 1]!(),
    };
  };
  return { seen, helper: createHelper(open), die: () => ends.at(-1)!() };
}

describe('blame for a missing answer', () => {
  test.each<[string, Life[], string]>([
    ['a text that exhausts two processes is to blame', [[exhausted], [exhausted], []], 'exhausted'],
    ['a text that exhausts only a used process gets its answer', [[exhausted], [answered]], 'answered'],
    ['a process that was killed is replaced, and the text answered', [[lost], [answered]], 'answered'],
    ['two killed processes are our failure', [[lost], [lost]], 'broken'],
    ['a text is not to blame if its first process was killed', [[lost], [exhausted], []], 'broken'],
    ['a text is not to blame if its second process was killed', [[exhausted], [lost], []], 'broken'],
    ['a text is not to blame if no further helper starts', [[exhausted], [exhausted], 'does not start'], 'broken'],
    ['a start that fails counts as one try', ['does not start', [answered]], 'answered'],
  ])('%s', async (_, lives, kind) => {
    expect((await scripted(...lives).helper.ask('a')).kind).toBe(kind);
  });

  test('a helper that fails twice returns the reason for each try', async () => {
    expect(await scripted([exhausted], [lost]).helper.ask('a')).toEqual({
      kind: 'broken',
      notes: ['exceeded the time limit of 9', 'killed'],
    });
  });
});

describe('a helper', () => {
  test('a helper keeps its process, and asks it one text at a time', async () => {
    const { seen, helper } = scripted([answered, answered]);
    await Promise.all([helper.ask('a'), helper.ask('b')]);
    expect(seen).toEqual({ started: 1, asked: ['a of 1', 'b of 1'] });
  });

  test('an input that exhausts a helper does not affect the next input', async () => {
    const { seen, helper } = scripted([exhausted], [exhausted], [answered]);
    const outcomes = await Promise.all([helper.ask('hostile'), helper.ask('honest')]);
    expect(outcomes.map(({ kind }) => kind)).toEqual(['exhausted', 'answered']);
    expect(seen.asked).toEqual(['hostile of 1', 'hostile of 2', 'honest of 3']);
  });

  test('a helper replaces a process that is spent, or that died while idle', async () => {
    const { seen, helper, die } = scripted([{ ...answered, spent: true }], [answered], [answered]);
    await helper.ask('a');
    await helper.ask('b');
    die();
    await new Promise((resolve) => setImmediate(resolve));
    await helper.ask('c');
    expect(seen.asked).toEqual(['a of 1', 'b of 2', 'c of 3']);
  });
});

test.each([
  ['is starved is left to start', [100, 200, 300], 0],
  ['stops working as it starts is killed', [100, 100], 1],
  ['loops as it starts is killed', [59_000, 118_000], 1],
])('a helper that %s', async (_what, cpuMsByMinute, kills) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const never = new Promise<never>(() => {});
  const kill = vi.fn(async () => {});
  void createHelper(() => ({ ready: never, gone: never, attempt: () => never, pid: () => 1, kill })).ready();
  for (const cpuMs of cpuMsByMinute) {
    used.cpuMs = cpuMs;
    await vi.advanceTimersByTimeAsync(60_000);
  }
  expect(kill).toHaveBeenCalledTimes(kills);
});
