import { describe, expect, it } from 'vitest';
import { follow, isUnderWay, type Job, type JobEvent, type JobState, noJob } from './job.ts';

const subject = (id: string) => ({ id, language: 'typescript', source: 'const a = 1;', createdAt: 0 }) as const;
const after = (...events: JobEvent<JobState>[]): Job<JobState> => events.reduce<Job<JobState>>(follow, noJob);
const accepted = (id: string) => ({ kind: 'accepted', subject: subject(id), state: { kind: 'queued' } }) as const;
const done = (id: string) => ({ kind: 'told', id, state: { kind: 'done' } }) as const;
const judged = (id: string) => ({ subject: subject(id), state: { kind: 'done' }, connection: 'live' }) as const;

describe('handing in', () => {
  it('is under way from the first moment to the verdict, so that a second press does nothing', () => {
    const sending = after({ kind: 'sent' });
    expect(isUnderWay(sending)).toBe(true);
    expect(follow(sending, { kind: 'sent' })).toBe(sending);
    const judging = after({ kind: 'sent' }, accepted('a'), { kind: 'told', id: 'a', state: { kind: 'running' } });
    expect(follow(judging, { kind: 'sent' })).toBe(judging);
    expect(isUnderWay(follow(judging, { kind: 'told', id: 'a', state: { kind: 'done' } }))).toBe(false);
  });

  it('is possible again while the last job waits for a worker that has its language', () => {
    const waiting = after(accepted('a'), { kind: 'told', id: 'a', state: { kind: 'queued', lacks: 'go' } });
    expect(follow(waiting, { kind: 'sent' }).sending.kind).toBe('sending');
  });

  it('stops saying that the server is out of reach once the browser is back online, but keeps a refusal', () => {
    expect(after({ kind: 'sent' }, { kind: 'unreachable' }, { kind: 'online' }).sending.kind).toBe('reconnected');
    expect(after({ kind: 'sent' }, { kind: 'unsent', message: 'No.' }, { kind: 'online' }).sending.kind).toBe('unsent');
  });

  it('that fails keeps the verdict before it in view and may be tried again', () => {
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

describe('following', () => {
  it('takes no word about another submission', () => {
    const second = after(accepted('a'), { kind: 'told', id: 'a', state: { kind: 'done' } }, accepted('b'));
    expect(follow(second, { kind: 'told', id: 'a', state: { kind: 'done' } })).toBe(second);
  });

  it('never goes back from a verdict', () => {
    const done = after(accepted('a'), { kind: 'told', id: 'a', state: { kind: 'done' } });
    expect(follow(done, { kind: 'told', id: 'a', state: { kind: 'running' } })).toBe(done);
  });

  it('notices a lost connection, and that it is back with the next word', () => {
    const lost = after(accepted('a'), { kind: 'connection', id: 'a', connection: 'lost' });
    expect(lost.followed?.connection).toBe('lost');
    expect(follow(lost, { kind: 'told', id: 'a', state: { kind: 'running' } }).followed?.connection).toBe('live');
  });

  it('shows an earlier submission in place of the newest if the address names it', () => {
    const followed = judged('a');
    expect(after(accepted('b'), { kind: 'shown', followed, named: true }).followed).toBe(followed);
  });

  it('keeps a newer job in view when a stale answer arrives late', () => {
    const late = { kind: 'shown', followed: judged('a'), named: false } as const;
    const sending = after(accepted('a'), done('a'), { kind: 'sent' });
    expect(follow(sending, late)).toBe(sending);
    const judging = follow(sending, accepted('b'));
    expect(follow(judging, late)).toBe(judging);
    const over = follow(judging, done('b'));
    expect(follow(over, late)).toBe(over);
  });

  it('shows the newest again once the address names none', () => {
    const newest = judged('b');
    const old = after({ kind: 'shown', followed: judged('a'), named: true });
    expect(follow(old, { kind: 'shown', followed: newest, named: false }).followed).toBe(newest);
  });
});
