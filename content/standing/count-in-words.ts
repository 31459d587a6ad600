const words = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve'];

/** Spells out the number of requirements, for sentences such as “All five requirements are met”. */
export const countInWords = (requirements: readonly unknown[]): string =>
  words[requirements.length] ?? String(requirements.length);
