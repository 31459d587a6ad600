/** A verdict shows at most this many violations, worst first and bonuses last. */
export const violationsShown = 5;
