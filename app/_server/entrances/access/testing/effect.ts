import type { Effect } from '#contract/access/server-actions.ts';

const refusals = ['refused', 'signed-out', 'later', 'hidden'];

/**
 * An action returns a value, returns a string to refuse, or redirects, which Next implements by throwing. `said` is its
 * message or else its kind, or the path to which it leads.
 */
export async function outcomeOf(call: Promise<unknown>): Promise<{ effect: Effect; said?: string }> {
  try {
    const answer = (await call) as string | { kind: string; message?: string };
    if (typeof answer === 'string') return { effect: 'refused', said: answer };
    return { effect: refusals.includes(answer.kind) ? 'refused' : 'done', said: answer.message ?? answer.kind };
  } catch (error) {
    const { digest } = error as { digest?: string };
    if (!digest?.startsWith('NEXT_REDIRECT')) throw error;
    const said = digest.split(';')[2]!;
    return { effect: said.startsWith('/sign-in') ? 'sign-in' : 'done', said };
  }
}

export const effectOf = async (call: Promise<unknown>): Promise<Effect> => (await outcomeOf(call)).effect;
