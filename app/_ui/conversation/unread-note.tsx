/** Tells a learner of an instructor's comment, and leads to it. */
import { MessageSquareText } from 'lucide-react';
import type { MouseEventHandler } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { placePath, type UnreadComment } from '#contract/teaching/conversation.ts';
import { buttonClass } from '../controls/button.tsx';
import { Link } from '../controls/link.tsx';
import { icon } from '../signs/icon.ts';
import { WithCode } from '../text/with-code.tsx';
import { placeInKata } from './words.ts';

interface UnreadNoteProps {
  unread: UnreadComment;
  /** How many others follow it. */
  more?: number;
  /** Replaces the link to the comment's page. */
  link?: { href: string; scroll: boolean; onClick: MouseEventHandler };
}

export function UnreadNote({
  unread: { by, asked, place, kataTitle, submission, opening },
  more = 0,
  link,
}: UnreadNoteProps) {
  return (
    <div className="unread-note">
      <MessageSquareText {...icon} />
      <p>
        <span className="line-clamp-2">
          <b>
            <bdi>{visibleText(by)}</bdi> {asked ? 'answered you' : 'commented'}
          </b>{' '}
          on {placeInKata(place, kataTitle)}
          {more > 0 && ` (1 of ${more + 1})`}
        </span>
        <bdi className="block truncate text-ink-2">
          <WithCode>{opening}</WithCode>
        </bdi>
      </p>
      <Link className={buttonClass()} href={placePath(submission, place)} {...link}>
        {asked ? 'Read answer' : 'Read comment'}
      </Link>
    </div>
  );
}

/** The newest of them at the foot of a desk, where nothing moves under the caret. Screen readers hear it arrive. */
export const UnreadBar = ({ unread, link }: { unread: readonly UnreadComment[]; link?: UnreadNoteProps['link'] }) => (
  <div className="unread-bar" aria-live="polite">
    {unread[0] && <UnreadNote unread={unread[0]} more={unread.length - 1} link={link} />}
  </div>
);
