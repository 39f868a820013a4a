import { sumParts } from '#shared/reading/reader/decisions.ts'
import { linesWithSums } from '#shared/reading/reader/sums.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { FoundWords } from '#shared/upgrade/verdicts/steps.ts'
import { readText } from '#shared/writing/write.ts'
import { answeredDrafts } from '../stored.ts'

export const samples = async (): Promise<FoundWords[]> =>
  (await answeredDrafts()).map((doc) => {
    const stored = blocksOfDoc(doc)
    const { plan, text, sources } = readText(stored)
    const sums = sumParts(linesWithSums(plan, text), () => true)
    const blocks = sources().map(({ block, reading: { goals, monthly, twins = [] } }) => ({
      text: block.text,
      entries: [...goals, ...monthly],
      twins,
      sums: (sums.get(block.id) ?? []).map(({ sum }) => sum),
    }))
    return { decisions: stored.front.decisions ?? {}, blocks }
  })
