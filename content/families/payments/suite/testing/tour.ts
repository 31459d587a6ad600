/** Plays one request on a program that tries out its contract, in the real sandbox. */
import { violationsOf } from '#contract/verdict/verdict.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { asData, at0, request, type Trouble } from '../../world/schedule.ts';

/** The request's key. JSON writers escape each of its parts differently. */
export const oddKey = 'ключ-№7 "<cafe\u0301>" \\ \u2028\u{1F4B6}';

const troubles: Trouble[] = [
  { kind: 'store-fails', request: 0, nth: 0, how: 'turned-away' },
  { kind: 'store-fails', request: 0, nth: 1 },
  ...(['CHARGE_UNAVAILABLE', 'CHARGE_TIMEOUT', 'CARD_DECLINED'] as const).map((code, nth): Trouble => ({
    kind: 'charge-fails',
    request: 0,
    nth,
    code,
    applied: false,
  })),
];

export interface Tour {
  printed: string[];
  /** What the verdict says of the bad call, and the text of the line that it names. */
  misuse: { message: string; line: string | undefined };
}

/**
 * The store turns away the first call, and the second is lost. The first three charges are unavailable, time out and are
 * declined. The program must end with a call whose arguments are bad, because only a counterexample has a trace.
 */
export async function tourOf(
  program: Pick<GradeRequest, 'kata' | 'language' | 'source'>,
  ...more: Trouble[]
): Promise<Tour> {
  const requests = [request(at0, { key: oddKey })];
  const schedule = asData({ requests, troubles: [...troubles, ...more], turns: [] });
  const verdict = await judge.grade({ ...program, replay: { seed: 1, schedule, invariant: 'calls-as-agreed' } });
  const violation = violationsOf(verdict).find(({ invariant }) => invariant === 'calls-as-agreed');
  if (!violation) throw new Error(`No call was refused: ${JSON.stringify(verdict).slice(0, 1_000)}`);
  const { message, line = 0, counterexample } = violation;
  return {
    printed: counterexample.trace.events.flatMap((event) => event.console?.trimEnd().split('\n') ?? []),
    misuse: { message, line: program.source.split('\n')[line - 1]?.trim() },
  };
}
