import { type DestinationStream, type Logger, pino, stdTimeFunctions } from 'pino'
import { z } from 'zod'
import { stderr } from './output.ts'

export const LogLevel = z.enum(['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'])
export type LogLevel = z.infer<typeof LogLevel>

/** JSON lines on stderr. Log request ids, plan ids and reason codes, never plan text, tokens or names (RULES O1). */
export function makeLog(level: LogLevel, to: DestinationStream = stderr): Logger {
  return pino({ level, base: null, timestamp: stdTimeFunctions.isoTime }, to)
}
