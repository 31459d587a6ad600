/** What all event stream routes share: the site's news, and a status that follows from the first read. */
import { actorOf } from '../session/actor.ts';
import type { Session } from '../session/session-token.ts';
import { signInFirst } from '../refusal.ts';
import { eventStream, type Watched } from './event-stream.ts';
import { siteNews } from './site-news.ts';
import { lastEventId, plain } from './stream-request.ts';

/** `read` must also find nothing once the session has ended, because a stream outlives its request. */
export type Streamed<State> = Omit<Watched<State>, 'account' | 'subscribe' | 'signal' | 'lastEventId'> & {
  /** Set if only news with this id can matter. */
  about?: string;
};

/** The answer to a request that found nothing: 401 if signed out, otherwise 404. */
export const answerNothing = async (session: Session | null): Promise<Response> =>
  (await actorOf(session)) === null ? plain(401, signInFirst) : plain(404, 'Not found.');

/** One read both checks the request and gives the first state. It follows the subscription, so no news is missed. */
export async function answerWithStream<State>(
  session: Session,
  request: Request,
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
