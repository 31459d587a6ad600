/** What all event stream routes share: the site's news, and a status that follows from the first read. */
import { z } from 'zod';
import type { HotRequest } from '#contract/site/hot-route.ts';
import { answerNothing } from '../request/answers.ts';
import type { Session } from '../session/session-token.ts';
import { eventStream, type Watched } from './event-stream.ts';
import { siteNews } from './news.ts';

/** `read` must also find nothing once the session has ended, because a stream outlives its request. */
export type Streamed<State> = Omit<Watched<State>, 'account' | 'subscribe' | 'signal' | 'lastEventId'> & {
  /** Set if only news with this id can matter. */
  about?: string;
};

/** One read both checks the request and gives the first state. It follows the subscription, so no news is missed. */
export async function answerWithStream<State>(
  session: Session,
  request: HotRequest,
  streamed: Streamed<State>,
): Promise<Response> {
  const first = Promise.withResolvers<State | null>();
  const response = eventStream<State>({
    ...streamed,
    read() {
      const state = streamed.read();
      first.resolve(state);
      return state;
    },
    account: session.accountId,
    subscribe: (listener) => siteNews().subscribe(listener, streamed.about),
    signal: request.signal,
    lastEventId: lastEventId(request),
  });
  if (request.signal.aborted) return response;
  try {
    return (await first.promise) === null ? await answerNothing(session) : response;
  } catch (error) {
    await response.body!.cancel();
    throw error;
  }
}

/** The id of the last event that a reconnecting browser has seen; 0 if it sends none. */
const lastEventId = (request: HotRequest): number =>
  z.coerce.number().int().nonnegative().catch(0).parse(request.headers.get('last-event-id'));
