export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** Other programs read LOG_LEVEL too. Their numbers mean nothing here: 30 is info to pino, and warn to Python. */
const names: Readonly<Record<LogLevel, readonly string[]>> = {
  debug: ['debug', 'trace', 'verbose'],
  info: ['info', 'notice'],
  warn: ['warn', 'warning'],
  error: ['error', 'fatal', 'critical'],
};

/** The level that a value of LOG_LEVEL stands for, in any case. Undefined if it names none. */
export const logLevelOf = (text: string): LogLevel | undefined =>
  (Object.keys(names) as LogLevel[]).find((level) => names[level].includes(text.trim().toLowerCase()));
