/** The ring with every requirement met. */
import { countInWords } from '#content/standing/count-in-words.ts';
import { RequirementRing } from './ring.tsx';

export const Seal = ({ requirements }: { requirements: readonly unknown[] }) => (
  <RequirementRing
    states={requirements.map(() => 'met')}
    label={`All ${countInWords(requirements)} requirements met`}
    size="small"
  />
);
