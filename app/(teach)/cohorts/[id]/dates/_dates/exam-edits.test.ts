import { expect, it } from 'vitest';
import { suggestedWindow, withClose } from './exam-edits.ts';
import { dateFieldsOf, type Fields } from './fields.ts';

const dated = (opens: string | null, due: string | null): Fields => ({
  ...dateFieldsOf('raft', 'opens', opens),
  ...dateFieldsOf('raft', 'due', due),
});

const afterTyping = (dates: Fields, field: string, ...texts: string[]): Fields =>
  texts.reduce<Fields>((values, text) => ({ ...values, ...withClose({ [`${field}:raft`]: text }, values, 'raft') }), {
    ...dates,
    'minutes:raft': '30',
  });

it('a new exam gets a window that is long enough, unless it has both dates', () => {
  const suggested = (values: Fields) => suggestedWindow(values, 'raft', 30, '2027-02-28T16:00');
  const tomorrow = dated('2027-03-01T09:00', '2027-03-01T09:45');
  expect(suggested(dated(null, null))).toEqual(tomorrow);
  expect(suggested(dated(null, '2027-01-05T23:59'))).toEqual(tomorrow);
  expect(suggested(dated(null, '2027-04-05T23:59'))).toEqual(dated('2027-04-05T09:00', '2027-04-05T09:45'));
  expect(suggested(dated('2027-04-05T23:30', null))).toEqual(dated('2027-04-05T23:30', '2027-04-06T00:15'));
  expect(suggested(dated('2027-04-01T08:00', '2027-04-05T23:59'))).toEqual({});
});

it('a suggested close follows the opening and the minutes, key by key', () => {
  const dates = dated('2027-03-01T14:00', '2027-03-01T14:45');
  expect(afterTyping(dates, 'minutes', '', '9', '90')['due-time:raft']).toBe('15:45');
  expect(afterTyping(dates, 'opens-time', '', '01:00', '16:00')['due-time:raft']).toBe('16:45');
  expect(afterTyping(dates, 'opens-day', '', '0002-05-04', '2027-05-04')).toMatchObject(
    dated('2027-05-04T14:00', '2027-05-04T14:45'),
  );
});

it('a close that the instructor chose keeps its time, and stays on the day of the opening', () => {
  const dates = dated('2027-03-01T14:00', '2027-03-01T17:00');
  expect(afterTyping(dates, 'minutes', '90')).toMatchObject(dates);
  expect(afterTyping(dates, 'opens-day', '', '2027-05-04')).toMatchObject(
    dated('2027-05-04T14:00', '2027-05-04T17:00'),
  );
});
