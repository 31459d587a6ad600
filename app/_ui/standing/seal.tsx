/** The ring with every requirement met. */
import { RequirementRing } from './ring.tsx';

export const Seal = () => (
  <RequirementRing states={['met', 'met', 'met', 'met', 'met']} label="All five requirements met" size="small" />
);
