/** The button beside a verdict's heading, which leads to the line that the verdict blames. */
import { MessageSquareText } from 'lucide-react';
import type { Side } from '#contract/teaching/conversation.ts';
import { Button } from '#ui/controls/button.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

export const AskButton = ({ side, onClick }: { side: Side; onClick(): void }) => (
  <Button className="ml-auto print:hidden" onClick={onClick}>
    <MessageSquareText {...smallIcon} />
    {side === 'learner' ? 'Ask for help' : 'Comment'}
  </Button>
);
