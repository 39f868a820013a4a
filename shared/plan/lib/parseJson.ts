import type { z } from 'zod'

/** Parses JSON that someone else may have written; null if it is absent, malformed or not of the schema. */
export function parseUntrustedJson<T>(schema: z.ZodType<T>, json: unknown): T | null {
  if (typeof json !== 'string' || json === '') return null
  try {
    return schema.parse(JSON.parse(json))
  } catch {
    return null
  }
}
