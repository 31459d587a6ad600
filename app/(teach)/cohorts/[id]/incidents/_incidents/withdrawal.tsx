/** Withdraws an own incident, or offers it again. */
import { withdrawIncidentByForm } from '#server/incident/actions.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';

export function Withdrawal({ id, withdrawn }: { id: string; withdrawn: boolean }) {
  const label = withdrawn ? 'Offer again' : 'Withdraw';
  return (
    <AskFirst
      label={label}
      question={withdrawn ? 'Offer this incident again?' : 'Withdraw this incident?'}
      yes={label}
      no="Cancel"
      action={withdrawIncidentByForm}
      fields={{ incident: id, withdrawn: withdrawn ? 'no' : 'yes' }}
    >
      <p>
        {withdrawn
          ? 'It returns to your learners’ list, and they can start new attempts.'
          : 'Nobody can start a new attempt. Learners who have started one keep the report and can finish, and their analyses keep their points. You can offer it again later.'}
      </p>
    </AskFirst>
  );
}
