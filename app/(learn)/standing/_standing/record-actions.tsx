/** The section below the requirements for creating or managing the record of completion. */
import { countInWords } from '#content/standing/count-in-words.ts';
import type { Standing } from '#content/standing/standing.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { isOpenToNetwork } from '#server/settings.ts';
import { selectOwnRecord } from '#server/summaries/record/records.ts';
import { MakeRecord } from './make-record.tsx';
import { OwnRecord } from './own-record.tsx';

export async function RecordActions({ standing }: { standing: Standing }) {
  const own = await selectOwnRecord(await requireActor());
  const complete = standing.met === standing.requirements.length;
  return (
    <section aria-labelledby="record" className="print:hidden">
      <h3 id="record" className="text-14">
        Record of completion
      </h3>
      {own ? (
        <OwnRecord token={own.token} issuedAtMs={own.issuedAt.getTime()} reachable={isOpenToNetwork()} />
      ) : complete ? (
        <MakeRecord />
      ) : (
        <p className="mt-2 text-13 text-ink-2">
          Once you meet all {countInWords(standing.requirements)} requirements, you can create a page of your passes to
          print or share.
        </p>
      )}
    </section>
  );
}
