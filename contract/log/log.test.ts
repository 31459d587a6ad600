import { expect, test } from 'vitest';
import { describeError } from './log-text.ts';
import { createLog, type LogOptions } from './log.ts';

function recorded(options: LogOptions = {}) {
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(line);
  return { lines, log: createLog('site', { level: 'info', readable: false, write, ...options }) };
}

test('a log line is JSON with the time, level, process and context', () => {
  const { lines, log } = recorded({ context: () => ({ requestId: 'r1' }) });
  log.warn({ status: 503 }, 'no database');
  expect(JSON.parse(lines[0]!)).toMatchObject({
    time: expect.stringMatching(/^\d{4}-.*Z$/),
    level: 'warn',
    name: 'site',
    requestId: 'r1',
    status: 503,
    msg: 'no database',
  });
});

test('a log line for a terminal is plain text without escape characters', () => {
  const { lines, log } = recorded({ readable: true });
  log.error({ requestId: 'r1', stack: ['at here'] }, 'broken\u001b[2J');
  expect(lines[0]).toMatch(/^\d\d:\d\d:\d\d ERROR site: broken \[2J requestId=r1\n {4}at here$/);
});

test.each([
  ['debug', 3],
  ['warn', 1],
  ['WARNING', 1],
  ['trace', 3],
  ['30', 2],
  ['loud', 2],
])('the level %s keeps %i of three lines', (level, count) => {
  const { lines, log } = recorded({ level });
  for (const write of ['debug', 'info', 'warn'] as const) log[write]('text');
  expect(lines).toHaveLength(count);
});

test.each([
  'postgresql://dojo:SECRET@db.example.org/dojo',
  'postgresql://dojo:a@SECRET@db.example.org/dojo',
  'https://dojo.example.org/set-up?token=SECRET',
  '/password/SECRET',
  '"/records/SECRET"',
  '/invited/SECRET.',
  '/sign-in?to=%2Fjoin%2FSECRET',
  'Bearer SECRET',
])('the log hides the secret in a message that quotes %s', (text) => {
  const { lines, log } = recorded();
  log.error(`cannot reach ${text}`);
  expect(JSON.parse(lines[0]!).msg).toContain('[hidden]');
  expect(lines[0]).not.toContain('SECRET');
});

test('an error keeps its frames and its reference, but not the learner’s text that it quotes', () => {
  const error = new Error('Invalid `create()` invocation:\n{ source: "\n  at MINE" }\nArgument `kata` is missing.');
  const described = describeError(Object.assign(error, { digest: '123', meta: 'MINE' }));
  expect(described).toMatchObject({
    message: 'Error: Invalid `create()` invocation: … Argument `kata` is missing.',
    reference: '123',
  });
  expect(described.stack[0]).toContain('log.test.ts');
  expect(JSON.stringify(described)).not.toContain('MINE');
  expect(describeError(new SyntaxError(`Unexpected token 'M', "MINE" is not valid JSON`)).message).not.toContain(
    'MINE',
  );
});
