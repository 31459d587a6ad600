/**
 * The process that runs a kata's static checks. Parsers may hang or run out of memory on hostile text, and here that
 * cannot take the judge down.
 */
import type { StaticChecks, Submitted } from '#contract/judge/static-checks.ts';

/**
 * Above this many MiB the process is replaced: parsers that are not written in JavaScript keep some memory from each
 * text.
 */
const residentMibMax = 512;

const { default: checks } = (await import(process.argv[2]!)) as { default: StaticChecks };
await checks.warm();
process.on('message', (submitted: Submitted) => {
  checks.check(submitted).then(
    (findings) => process.send!({ kind: 'answered', answer: findings, spent: isSpent() }),
    (error: unknown) => process.send!({ kind: 'broken', note: String((error as Error | null)?.stack ?? error) }),
  );
});
const isSpent = (): boolean => checks.sound?.() === false || process.memoryUsage.rss() > residentMibMax * 1024 * 1024;
process.on('disconnect', () => process.exit());
process.send!({ kind: 'ready', value: checks.rules });
