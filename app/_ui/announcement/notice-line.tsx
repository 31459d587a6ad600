/** A cohort's notice, as its learners read it. */
import { Megaphone } from 'lucide-react';
import type { ReactNode } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Notice } from '#contract/teaching/announcements.ts';
import { icon } from '../signs/icon.ts';
import { PlainText } from '../text/plain-text.tsx';
import { Moment } from '../time/moment.tsx';

interface NoticeLineProps {
  /** The cohort's name. */
  from: string;
  notice: Notice;
  /** Its button, if it has one. */
  children?: ReactNode;
}

export function NoticeLine({ from, notice, children }: NoticeLineProps) {
  return (
    <div className="notice">
      <Megaphone {...icon} className="text-ai" />
      <div className="notice-words">
        <PlainText text={notice.text} />
        <p className="text-12 text-ink-2">
          Notice for <bdi>{visibleText(from)}</bdi>, <Moment ms={notice.at} />
        </p>
      </div>
      {children}
    </div>
  );
}
