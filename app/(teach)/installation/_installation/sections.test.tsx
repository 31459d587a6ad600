import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Figures } from '#server/summaries/installation/figures.ts';
import type { Warning } from '#server/summaries/installation/warnings.ts';
import { waitingFor, well } from '#server/testing/figures.ts';
import { pageTextOf } from '#server/testing/page-text.ts';
import { spanParts } from './figure-words.ts';
import { JudgeNow } from './judge-now.tsx';
import { Languages } from './languages.tsx';
import { Needs } from './needs.tsx';
import { QueueSection } from './queue-section.tsx';
import { Storage } from './storage.tsx';
import { Walls } from './walls.tsx';
import { summaryWords } from './warning-words.ts';

const read = (section: ReactNode) => pageTextOf(renderToStaticMarkup(section));

const workers: Figures['workers'] = [
  ...well.workers,
  { id: 'two', warm: true, walls: [{ name: 'No network', holds: false, note: '' }], languages: ['go'], cpuShare: null },
  { ...well.workers[0]!, id: 'three', warm: false },
];
const busy: Figures = { ...well, workers, queue: waitingFor(30), verdicts: { ...well.verdicts, perMinute: [8, 3] } };

it('an operator sees what waits, and what each worker does', () => {
  expect(read(<JudgeNow figures={busy} />).each('dd')).toEqual(['9', '30 s', '2 of 3', '3']);
  expect(read(<QueueSection figures={busy} />).each('dd')).toEqual([
    '5 submissions and 4 runs, from 9 people',
    'none',
    'judging 2 jobs one in the log',
    'idle two in the log',
    'starting three in the log',
    '1.0 on 2 cores',
  ]);
});

it('an operator sees which worker lacks a wall, and which has Go', () => {
  const walls = read(<Walls workers={workers} />);
  expect(walls.text).toContain('2 of 3 hold');
  expect(walls.each('table')).toEqual([
    'Wall Worker 1 Worker 2 No network holds missing',
    'Wall Worker 3 No network holds',
  ]);
  expect(read(<Languages workers={workers} />).text).toMatch(/Go Worker 2$/);
  expect(read(<Languages workers={well.workers} />).text).toMatch(/Go No worker .*add-language go$/);
});

it('an operator sees whether backups are made', () => {
  expect(read(<Storage figures={well} warnings={[]} />).text).toMatch(/Last backup 5 MB$/);
  const backup = { ...well.backup, daily: false, last: null };
  expect(read(<Storage figures={{ ...well, backup }} warnings={[]} />).text).toContain('none yet Daily backups off');
});

it.each<[Warning, string]>([
  [{ kind: 'judge-starved', worker: 2, cpuShare: 0.07 }, 'Worker 2 got 7% of the CPU time'],
  [{ kind: 'no-worker', starting: false, waiting: 2 }, 'No worker is running Nothing is being judged. 2 jobs'],
  [{ kind: 'no-worker-for', language: 'go', jobs: 1 }, 'has Go 1 job is waiting'],
  [{ kind: 'backup-old', ageSeconds: 259_200 }, 'No backup for 3 days'],
  [{ kind: 'backup-failed', ageSeconds: null, message: 'Full.' }, 'There is no earlier one. The error was: Full.'],
  [{ kind: 'erasure-requested', count: 2, days: 1 }, '2 people have asked to be erased The longest wait is 1 day.'],
  [{ kind: 'queue-slow', seconds: 40, cause: { kind: 'retries', retried: 2, jobs: 9 } }, 'retry 2 of the last 9 jobs'],
])('the warning $0.kind gives its figures', (warning, words) => {
  expect(read(<Needs warnings={[warning]} />).text).toContain(words);
});

it('the summary says whether learners are held up', () => {
  expect(summaryWords([])).toBe('Judging is keeping up. Nothing needs you.');
  expect(summaryWords([{ kind: 'site-outdated' }])).toBe('Judging is keeping up. One thing needs you.');
  expect(summaryWords([{ kind: 'cannot-write' }, { kind: 'site-outdated' }])).toBe(
    'Learners are being held up. 2 things need you, the worst first.',
  );
});

it('a span takes the next unit once it holds two of them', () => {
  const spans = [0, 1.5, 119, 120, 7199, 7200, 172_800].map((seconds) => spanParts(seconds).join(' '));
  expect(spans).toEqual(['0 s', '1.5 s', '119 s', '2 min', '119 min', '2 h', '2 days']);
});
