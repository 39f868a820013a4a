/** The clipboard outlives a page, so the device remembers which lines are on it. It stores none of their words. */
import { z } from 'zod'
import { CHOSEN_ROWS } from '#shared/plan/blocks/row.ts'
import { readStoredJson, writeStoredJson } from '../../lib/storedJson.ts'

const KEY = 'gongni.cut'

/** `isVacated` says that its block stayed behind without its words, whatever has been typed there since. */
const CutLine = z.object({
  id: z.string(),
  hash: z.string(),
  isCell: z.boolean(),
  isVacated: z.boolean(),
  choice: z.enum(CHOSEN_ROWS).optional(),
})
export type CutLine = z.infer<typeof CutLine>

const StoredCut = z.object({ text: z.string(), lines: z.array(CutLine) })

/** The lines that were last cut, if they are from this text. Undefined if storage does not say. */
export function readCut(text: string): CutLine[] | undefined {
  const stored = StoredCut.safeParse(readStoredJson(KEY)).data
  return stored?.text === text ? stored.lines : undefined
}

export const storeCut = (text: string, lines: readonly CutLine[]): void =>
  writeStoredJson(KEY, { text, lines })
