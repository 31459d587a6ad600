/** Words a waiting time. It rounds up, so a user who waits that long has waited long enough. */
export function inWords(ms: number): string {
  const seconds = Math.max(1, Math.ceil(ms / 1000));
  if (seconds < 60) return seconds === 1 ? '1 second' : `${seconds} seconds`;
  const minutes = Math.ceil(seconds / 60);
  if (minutes > 120) return `${Math.ceil(minutes / 60)} hours`;
  return minutes === 1 ? '1 minute' : `${minutes} minutes`;
}

/** The advice that follows a rate-limit refusal. It has no full stop, so that a caller can continue the sentence. */
export const tryAgainIn = (ms: number): string => `Try again in ${inWords(ms)}`;
