/** Thrown if a program's arguments, messages or fields break the contract. The message tells the learner how. */
export class Misuse extends Error {}
