/**
 * Every form that agrees to a cohort's terms posts this as its field `terms`. Change it with the terms, so that a page
 * which was opened before an upgrade cannot agree to a text that it never showed.
 */
export const currentTerms = 'grades-stay';
