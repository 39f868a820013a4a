import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'

export const MAX_BYTES_WITH_IMAGES = 100 * 1024 * 1024
/** Ten times the longest plan that the editor is measured with. */
export const MAX_PARAGRAPHS = 50_000

/** Counts only lines with text, and stops at the limit. */
export function hasTooManyLines(text: string): boolean {
  const line = /\S.*/gu
  for (let count = 0; count <= MAX_PARAGRAPHS; count++) if (!line.test(text)) return false
  return true
}

/** The largest file to read. The images in a .docx or JSON export do not count towards MAX_IMPORT_BYTES. */
export const importLimit = (name: string): number =>
  /\.(?:docx|json)$/iu.test(name) ? MAX_BYTES_WITH_IMAGES : MAX_IMPORT_BYTES
