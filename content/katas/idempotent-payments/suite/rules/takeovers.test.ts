import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unavailableIs503 } from '#content/families/payments/suite/rules/failures.ts';
import { slowStore, storeFails } from '#content/families/payments/suite/schedules/building-blocks.ts';
import { playSchedule } from '#content/families/payments/world/play/play.ts';
import { at0, later, request, type Trouble } from '#content/families/payments/world/schedule.ts';
import { applied } from '#content/testing/mutants.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { table } from '../../world/table.ts';
import { youngClaimLeftAlone } from './takeovers.ts';

const solution = (file: string) => readFileSync(join(import.meta.dirname, '../../solutions', file), 'utf8');
const source = solution('reopens-its-record.ts');

test.each(['CHARGE_TIMEOUT', 'CHARGE_UNAVAILABLE'] as const)(
  'a retry may at any time reopen a record in which a killed server stored %s',
  async (code) => {
    const subject = subjectOf(inProcessProgram(source));
    const troubles: Trouble[] = [
      { kind: 'charge-fails', request: 0, nth: 0, code, applied: false },
      { kind: 'killed', request: 0, on: 'store', nth: 1, applied: true },
    ];
    // The failure is stored at 136 ms, and a retry reads the record 16 ms after it arrives.
    for (let ms = 121; ms <= 150; ms++) {
      const requests = [request(at0), request(later(ms))];
      const history = await inTime(playSchedule(table, { requests, troubles, turns: [] }, subject, silent));
      expect(history.runs[1]!.end).toMatchObject({ response: { status: 201 } });
      expect(youngClaimLeftAlone.check(history)).toBeNull();
    }
  },
);

test('a duplicate may lock and complete the first request’s record, which that request repeats although its unlock fails', async () => {
  const subject = subjectOf(inProcessProgram(solution('record-then-lock.ts')));
  const requests = [request(at0), request(later(100))];
  const troubles = [slowStore(0, 1, 1_000), storeFails(0, 3)];
  const history = await inTime(playSchedule(table, { requests, troubles, turns: [] }, subject, silent));
  expect(history.runs[0]).toMatchObject({ creates: [], storeFailed: true, end: { response: { status: 201 } } });
  expect(youngClaimLeftAlone.check(history)).toBeNull();
  expect(unavailableIs503.check(history)).toBeNull();
});

test('a record is no claim until an update has locked it', async () => {
  const locksByUpdate = applied(
    [
      [
        'if (!(await store.insert(`lock:${key}`, lock, { ttlMs: lockMs })))',
        [
          'const seen = await store.get(`record:${key}`);',
          "const isFree = seen && !seen.response && !seen.requestHash.endsWith('!');",
          'const locked = { requestHash: `${requestHash}!`, createdAt: now() };',
          'if (!isFree || !(await store.update(`record:${key}`, locked, { createdAt: seen.createdAt })))',
        ],
      ],
      ['record.requestHash === requestHash', 'record.requestHash.startsWith(requestHash)'],
      ['await store.delete(`lock:${key}`).catch(() => {});', ''],
    ],
    solution('record-then-lock.ts'),
  );
  const played = { requests: [request(at0), request(later(100))], troubles: [slowStore(0, 1, 1_000)], turns: [] };
  const history = await inTime(playSchedule(table, played, subjectOf(inProcessProgram(locksByUpdate)), silent));
  expect(history.runs.map(({ creates }) => creates.length)).toEqual([0, 1]);
  expect(youngClaimLeftAlone.check(history)).toBeNull();
});
