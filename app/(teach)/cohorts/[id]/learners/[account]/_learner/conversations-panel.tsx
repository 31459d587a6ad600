/** The learner's questions and the instructors' comments in this cohort. Nothing if there are none. */
import { Hourglass, MessageSquareText } from 'lucide-react';
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import { placePath } from '#contract/teaching/conversation.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { listConversations } from '#domain/work/conversation/conversations.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { showsWorkOn } from '#server/summaries/board/cohort-katas.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Link } from '#ui/controls/link.tsx';
import { placeInKata } from '#ui/conversation/words.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import type { Sign } from './attempts/row-outcome.tsx';
import { DatedLine, FoldedLines } from './dated-lines.tsx';

const waits: Sign = { tone: 'caution', glyph: Hourglass, word: 'Waiting for an answer' };
const rests: Sign = { tone: 'none', glyph: MessageSquareText, word: 'Not waiting' };

export async function ConversationsPanel({ learner, katas }: { learner: LearnerPlace; katas: KnownKatas }) {
  const all = await listConversations(asViewer(await requireActor()), learner.cohort.id, learner.id);
  const conversations = all.filter((one) => showsWorkOn(katas, one));
  if (conversations.length === 0) return null;
  return (
    <Panel id="conversations" title="Questions and comments" className="print:hidden">
      <KeepFresh />
      <FoldedLines shownMax={4}>
        {conversations.map(({ id, submission, kata, place, waiting, opening, at }) => (
          <DatedLine key={id} sign={waiting ? waits : rests} at={at}>
            <Link href={placePath(submission, place)}>On {placeInKata(place, katas.titleOf(kata))}</Link>
            <bdi className="line-clamp-2 text-12 text-ink-2">
              <WithCode>{opening}</WithCode>
            </bdi>
          </DatedLine>
        ))}
      </FoldedLines>
    </Panel>
  );
}
