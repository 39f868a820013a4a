/** The clipboard outlives a page, so the device remembers which lines are on it. It stores none of their words. */
import { z } from 'zod'

const KEY = 'gongni.cut'

/** `isVacated` says that its block stayed behind without its words, whatever has been typed there since. */
const CutLine = z.object({ id: z.string(), hash: z.string(), isCell: z.boolean(), isVacated: z.boolean() })
export type CutLine = z.infer<typeof CutLine>

const StoredCut = z.object({ text: z.string(), lines: z.array(CutLine) })

/** The lines that were last cut, if they are from this text. Undefined if storage does not say. */
export function readCut(text: string): CutLine[] | undefined {
  try {
    const stored = StoredCut.safeParse(JSON.parse(localStorage.getItem(KEY) ?? 'null')).data
    return stored?.text === text ? stored.lines : undefined
  } catch (cause) {
    console.warn('cannot read which lines were cut:', cause)
    return undefined
  }
}

export function storeCut(text: string, lines: readonly CutLine[]): void {
  try {
    localStorage.setItem(KEY, JSON.stringify({ text, lines }))
  } catch (cause) {
    console.warn('cannot store which lines were cut:', cause)
  }
}
