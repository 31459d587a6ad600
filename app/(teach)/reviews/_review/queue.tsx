/** The writings that await review, oldest first. */
import { visibleText } from '../../../../content/words/visible-text.ts';
import { Link } from '../../../_ui/link.tsx';

export interface QueueEntry {
  id: string;
  writer: string;
  /** The writing's kind and subject. */
  name: string;
  age: string;
  again: boolean;
  selfAssessed: boolean;
}

export function Queue({ waiting, current }: { waiting: readonly QueueEntry[]; current: string | null }) {
  return (
    <ol className="queue">
      {waiting.map(({ id, writer, name, age, again, selfAssessed }) => (
        <li key={id} aria-current={id === current ? 'true' : undefined}>
          <Link href={`/reviews/${id}`} className="quiet">
            <span className="flex items-baseline gap-2">
              <b className="min-w-0 flex-1 truncate">
                <bdi>{visibleText(writer)}</bdi>
              </b>
              <span className="text-12 whitespace-nowrap text-ink-3">{age}</span>
            </span>
            <span className="block text-12 text-ink-2">
              {selfAssessed ? 'Self-assessed: ' : again && 'Resubmitted: '}
              {name}
            </span>
          </Link>
        </li>
      ))}
    </ol>
  );
}
