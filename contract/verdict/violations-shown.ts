/** A verdict shows at most this many violations, worst first and bonuses last. Harm and static rules are extra. */
export const violationsShown = 5;
