import { readFileSync } from 'node:fs'
import type { z } from 'zod'

/** Null if the file is missing or unreadable, as after a power cut. */
export function readJsonFile<T>(schema: z.ZodType<T>, file: string): T | null {
  try {
    return schema.parse(JSON.parse(readFileSync(file, 'utf8')))
  } catch {
    return null
  }
}
