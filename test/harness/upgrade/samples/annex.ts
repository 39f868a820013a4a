import { readPlan } from '#shared/reading/reader/read.ts'
import { shortTitle } from '#shared/reading/table/shortTitle.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { AnnexRow } from '#shared/upgrade/annex/steps.ts'
import { releasedJson } from '../../released.ts'
import { docOfUpdate } from '../drafts.ts'

export const samples = (): AnnexRow[] =>
  Object.values<{ update: string }>(releasedJson('2ca0a5b', 'frozen.json')).flatMap(({ update }) => {
    const { front, blocks } = blocksOfDoc(docOfUpdate(update))
    const { rows } = taskTableOf(readPlan(front, blocks), blocks)
    return rows.map((row) => ({ row, front, title: shortTitle(row) }))
  })
