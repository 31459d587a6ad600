/** Says that unlinked accounts keep zeros from going to the platform. It shows nothing if there are none. */
import { counted } from '#contract/text/counted.ts';
import { countUnresolved } from '#server/summaries/sent-grades/queries.ts';
import { Link } from '#ui/controls/link.tsx';

export async function HeldZeros({ cohort }: { cohort: string }) {
  const count = await countUnresolved(cohort);
  if (count === 0) return null;
  return (
    <p className="note note-ochre block">
      {counted(count, 'account is', 'accounts are')} not linked to the platform and could be anybody’s, so missing work
      gets no 0 there. <Link href={`/cohorts/${cohort}/people`}>Match or dismiss {count === 1 ? 'it' : 'them'}</Link>
    </p>
  );
}
