import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playSchedule } from '#content/families/payments/world/play/play.ts';
import { at0, later, request, type Trouble } from '#content/families/payments/world/schedule.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { table } from '../../world/table.ts';
import { youngClaimLeftAlone } from './takeovers.ts';

const source = readFileSync(join(import.meta.dirname, '../../solutions/reopens-its-record.ts'), 'utf8');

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
