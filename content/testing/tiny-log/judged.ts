/** A kata that only tests judge. It proves that the shared frames carry a synchronous contract with fields. */
import { join } from 'node:path';
import { goKataIn } from '#content/kata-files/suite-files.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';

export const tinyLogFile = (file: string): string => join(import.meta.dirname, file);

export const tinyLog = {
  slug: 'tiny-log',
  schedules: 8,
  suiteFile: tinyLogFile('suite.ts'),
  facadeFile: tinyLogFile('facade.ts'),
  python: { module: 'tiny_log', stubFile: tinyLogFile('api.pyi'), driverFile: tinyLogFile('python/driver.py') },
  go: goKataIn(import.meta.dirname),
} satisfies JudgedKata;
