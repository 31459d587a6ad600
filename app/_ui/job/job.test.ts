import { describe, expect, it } from 'vitest';
import { follow, isUnderWay, type Job, type JobEvent, type JobState } from './job.ts';

const subject = (id: string) =>
  ({ id, language: 'typescript', source: 'const a = 1;', createdAt: id.charCodeAt(0) }) as const;
const noJob = { followed: null, sending: { kind: 'idle' } } as const;
const after = (...events: JobEvent<JobState>[]): Job<JobState> => events.reduce<Job<JobState>>(follow, noJob);
const accepted = (id: string) => ({ kind: 'accepted', subject: subject(id), state: { kind: 'queued' } }) as const;
const done = (id: string) => ({ kind: 'told', id, state: { kind: 'done' } }) as const;
const judged = (id: string) => ({ subject: subject(id), state: { kind: 'done' }, connection: 'live' }) as const;

describe('a job on its way', () => {
  it('a second press of Submit does nothing until the verdict arrives', () => {
    const sending = after({ kind: 'sent' });
    expect(isUnderWay(sending)).toBe(true);
    expect(follow(sending, { kind: 'sent' })).toBe(sending);
    const judging = after({ kind: 'sent' }, accepted('a'), { kind: 'told', id: 'a', state: { kind: 'running' } });
    expect(follow(judging, { kind: 'sent' })).toBe(judging);
    expect(isUnderWay(follow(judging, { kind: 'told', id: 'a', state: { kind: 'done' } }))).toBe(false);
  });

  it('a learner can submit again while the last job lacks a worker for its language', () => {
    const waiting = after(accepted('a'), { kind: 'told', id: 'a', state: { kind: 'queued', lacks: 'go' } });
    expect(follow(waiting, { kind: 'sent' }).sending.kind).toBe('sending');
  });

  it('reconnecting clears the offline warning, but not a refusal', () => {
    expect(after({ kind: 'sent' }, { kind: 'unreachable' }, { kind: 'online' }).sending.kind).toBe('reconnected');
    expect(after({ kind: 'sent' }, { kind: 'unsent', message: 'No.' }, { kind: 'online' }).sending.kind).toBe('unsent');
  });

  it('a failed send keeps the previous verdict in view, and can be retried', () => {
    const failed = after(
      accepted('a'),
      { kind: 'told', id: 'a', state: { kind: 'done' } },
      { kind: 'sent' },
      {
        kind: 'unsent',
        message: 'No connection.',
      },
    );
    expect(failed.followed?.subject.id).toBe('a');
    expect(failed.sending).toEqual({ kind: 'unsent', message: 'No connection.' });
    expect(follow(failed, { kind: 'sent' }).sending.kind).toBe('sending');
  });
});

describe('the job in view', () => {
  it('the page ignores updates about another submission', () => {
    const second = after(accepted('a'), { kind: 'told', id: 'a', state: { kind: 'done' } }, accepted('b'));
    expect(follow(second, { kind: 'told', id: 'a', state: { kind: 'done' } })).toBe(second);
  });

  it('a late update never replaces a verdict', () => {
    const done = after(accepted('a'), { kind: 'told', id: 'a', state: { kind: 'done' } });
    expect(follow(done, { kind: 'told', id: 'a', state: { kind: 'running' } })).toBe(done);
  });

  it('the page notices a lost connection, and recovers with the next update', () => {
    const lost = after(accepted('a'), { kind: 'connection', id: 'a', connection: 'lost' });
    expect(lost.followed?.connection).toBe('lost');
    expect(follow(lost, { kind: 'told', id: 'a', state: { kind: 'running' } }).followed?.connection).toBe('live');
  });

  it('the page shows an earlier submission if its address names one', () => {
    const followed = judged('a');
    expect(after(accepted('b'), { kind: 'shown', followed, named: true }).followed).toBe(followed);
  });

  it('the page keeps a newer job in view when a stale answer arrives', () => {
    const late = { kind: 'shown', followed: judged('a'), named: false } as const;
    const sending = after(accepted('a'), done('a'), { kind: 'sent' });
    expect(follow(sending, late)).toBe(sending);
    const judging = follow(sending, accepted('b'));
    expect(follow(judging, late)).toBe(judging);
    const over = follow(judging, done('b'));
    expect(follow(over, late)).toBe(over);
  });

  it('the page follows a job again that has gone back to the judge, unless another is in view', () => {
    const requeued = { kind: 'requeued', id: 'a', state: { kind: 'queued' } } as const;
    expect(isUnderWay(after(accepted('a'), done('a'), requeued))).toBe(true);
    expect(isUnderWay(after(accepted('a'), done('a'), accepted('b'), done('b'), requeued))).toBe(false);
  });

  it('the page follows the server among the submissions of an attempt’s end', () => {
    const sibling = judged('a1');
    const shown = { kind: 'shown', followed: sibling, named: false } as const;
    expect(after(accepted('a2'), done('a2'), shown).followed).toBe(sibling);
  });

  it('the page shows the newest submission again once its address names none', () => {
    const newest = judged('b');
    const old = after({ kind: 'shown', followed: judged('a'), named: true });
    expect(follow(old, { kind: 'shown', followed: newest, named: false }).followed).toBe(newest);
  });
});
