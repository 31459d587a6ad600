import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { afterEach, describe, expect, test } from 'vitest';
import { chooseStep } from '../confine/choose-step.ts';
import { troubledParsers } from '../testing/troubled.ts';
import { openParserProcess, parserAllowance, type ParserProcess } from './parser-process.ts';
import { createParser, type Parser } from './parser.ts';

const options = { loader: 'ts', format: 'esm', sourcemap: 'external', logLevel: 'silent', tsconfigRaw: '{}' } as const;
const hostile = (name: string) => readFileSync(new URL(`../hostile/rejected-syntax/${name}`, import.meta.url), 'utf8');
const honest = 'export const label: string = "toy"';

const opened: { stop(): Promise<void> }[] = [];
afterEach(() => Promise.all(opened.splice(0).map((one) => one.stop())));
const parserOf = (open?: () => ParserProcess): Parser => {
  const parser = createParser(open);
  opened.push(parser);
  return parser;
};
const openReady = async (...allowance: Parameters<typeof openParserProcess>): Promise<ParserProcess> => {
  const process = openParserProcess(...allowance);
  opened.push({ stop: () => process.kill() });
  await process.ready;
  return process;
};

describe('a correct source @slow', () => {
  test('a killed and a frozen parser count as the judge’s failure, and one alone changes nothing', async () => {
    const parser = parserOf(troubledParsers('SIGKILL', 'SIGSTOP', 'SIGSTOP'));
    await expect(parser.parse(honest, options)).rejects.toThrow(/^The parser failed.*SIGKILL.*stalled/s);
    const disturbed = await parser.parse(honest, options);
    expect(disturbed).toMatchObject({ kind: 'parsed' });
    expect(disturbed).toEqual(await parser.parse(honest, options));
  });

  test('a correct source parses although the idle parser was killed', async () => {
    const processes: ParserProcess[] = [];
    const parser = parserOf(() => processes[processes.push(openParserProcess()) - 1]!);
    const before = await parser.parse(honest, options);
    process.kill(processes[0]!.pid(), 'SIGKILL');
    expect(await parser.parse(honest, options)).toEqual(before);
  });

  test('a correct source parses after and between sources that exhaust the parser', async () => {
    const parser = parserOf(() => openParserProcess({ ...parserAllowance, cpuMs: 100 }));
    const sources = [hostile('enum-that-doubles.ts'), honest, 'A<'.repeat(30_000), honest];
    const kinds = await Promise.all(sources.map(async (source) => (await parser.parse(source, options)).kind));
    expect(kinds).toEqual(['unparsable', 'parsed', 'unparsable', 'parsed']);
  });
});

describe('a parser process', () => {
  test('the judge stops a parser at its memory limit, even with time to spare', async () => {
    const process = await openReady({ ...parserAllowance, cpuMs: Infinity });
    const attempt = await process.attempt({ source: hostile('enum-that-doubles.ts'), options });
    expect(attempt).toEqual({ kind: 'exhausted', resource: 'memory', limit: parserAllowance.memoryMib });
  });

  test('the judge stops a parser at its CPU time limit', async () => {
    const process = await openReady({ ...parserAllowance, cpuMs: 100 });
    const attempt = await process.attempt({ source: 'A<'.repeat(30_000), options });
    expect(attempt).toEqual({ kind: 'exhausted', resource: 'time', limit: 100 });
  });

  test('the parser refuses a source whose printed size is quadratic', async () => {
    const process = await openReady({ ...parserAllowance, cpuMs: Infinity });
    const attempt = await process.attempt({ source: '{'.repeat(600) + '}'.repeat(600), options });
    expect(attempt).toMatchObject({ kind: 'answered', answer: { kind: 'unparsable' } });
  });

  test('the parser inherits none of our environment', async ({ skip }) => {
    skip(process.platform !== 'linux', 'It needs /proc.');
    process.env.DATABASE_URL = 'postgresql://secret';
    const parser = await openReady();
    delete process.env.DATABASE_URL;
    // In a container, root may read that only as the parser's own user.
    const { uid, gid } = statSync(`/proc/${parser.pid()}`);
    const user = process.getuid?.() === 0 && !(await chooseStep()).step.userNamespace ? { uid, gid } : {};
    const environment = execFileSync('cat', [`/proc/${parser.pid()}/environ`], { ...user, encoding: 'utf8' })
      .split('\0')
      .filter(Boolean);
    expect(environment.sort()).toEqual(['GOMAXPROCS=1', 'TZ=UTC']);
  });
});
