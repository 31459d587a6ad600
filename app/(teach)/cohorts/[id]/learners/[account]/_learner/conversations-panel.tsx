/** The learner's questions and the instructors' comments in this cohort. Nothing if there are none. */
import { Hourglass, MessageSquareText } from 'lucide-react';
import { placePath } from '#contract/teaching/conversation.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listConversationsOf, type ListedConversation } from '#server/work/conversation/lists.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Link } from '#ui/controls/link.tsx';
import { placeInKata } from '#ui/conversation/words.ts';
import { Status } from '#ui/signs/status.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { Moment } from '#ui/time/moment.tsx';

/** The rest are folded away. */
const shownMax = 4;

export async function ConversationsPanel({ place }: { place: LearnerPlace }) {
  const conversations = await listConversationsOf(await requireActor(), place);
  if (conversations.length === 0) return null;
  const rest = conversations.slice(shownMax);
  return (
    <section aria-labelledby="conversations" className="print:hidden">
      <KeepFresh />
      <h2 id="conversations" className="side-head">
        Questions and comments
      </h2>
      <Lines conversations={conversations.slice(0, shownMax)} />
      {rest.length > 0 && (
        <details className="sheet-details text-13">
          <summary className="text-ink-2">{rest.length} more</summary>
          <Lines conversations={rest} />
        </details>
      )}
    </section>
  );
}

const Lines = ({ conversations }: { conversations: readonly ListedConversation[] }) => (
  <ul className="lines">
    {conversations.map(({ id, submission, kata, place, waiting, opening, at }) => (
      <li key={id}>
        <Status
          tone={waiting ? 'caution' : 'none'}
          glyph={waiting ? Hourglass : MessageSquareText}
          small
          wordHidden
          className="mt-0.5"
        >
          {waiting ? 'Waiting for an answer' : 'Not waiting'}
        </Status>
        <span className="min-w-0 grow">
          <Link href={placePath(submission, place)}>On {placeInKata(place, kata)}</Link>
          <bdi className="line-clamp-2 text-12 wrap-anywhere text-ink-2">
            <WithCode>{opening}</WithCode>
          </bdi>
        </span>
        <span className="text-ink-3">
          <Moment ms={at.getTime()} />
        </span>
      </li>
    ))}
  </ul>
);
