/** A verdict names so many broken rules at most, the worst first and bonuses last: of the others it says nothing. */
export const violationsShown = 5;
