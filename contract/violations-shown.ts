/** A verdict shows this many violations at most, worst first and bonuses last, plus any further harm and static rule. */
export const violationsShown = 5;
