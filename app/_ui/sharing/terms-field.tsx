/** Tells the server which terms the page showed. Put it only in a form that stands beside their text. */
import { currentTerms } from '#contract/teaching/terms.ts';

export const TermsField = () => <input type="hidden" name="terms" value={currentTerms} />;
