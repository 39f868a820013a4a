/** A cell such as "Collect 500 tins" is a task and a goal with one title. */
import { expect, test } from 'vitest'
import { openQuestions } from '#shared/questions/questions.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, rowsIn, tableOf } from '../../harness/operations.ts'
import { releasedJson } from '../../harness/released.ts'
import { mergeOnReturn } from '../../harness/rows/product.ts'
import { docOfUpdate } from '../../harness/upgrade/drafts.ts'
import { inBothOrders, operation, retype, set, shared } from './apart.ts'

const KINDS = [
  ['goal', 'monthlyItem'],
  ['monthlyItem', 'goal'],
] as const

const shown = (text: ReadText): string[] => [
  ...rowsIn(text).map(({ kind, cells }) => `${kind} ${cells.owners}`),
  ...openQuestions(text).map(({ kind }) => `question ${kind}`),
]

function mergedAfterDropping(kind: 'goal' | 'monthlyItem'): ReadText[] {
  const base = shared(
    tableOf('When|Task', 'March|Collect 500 tins (Owner: Jo)', 'June|Walk'),
    operation((text) => ({ type: 'drop', entry: entryWith(text, 'tins', kind) })),
  )
  return inBothOrders(base, [retype('Jo', 'Tom')], [set('Walk', { owners: 'Anne' })]).map(({ kept }) => kept)
}

test.each(KINDS)(
  '[R19] a dropped %s does not take its %s along when both get new values',
  (dropped, left) => {
    for (const text of mergedAfterDropping(dropped))
      expect(shown(text)).toEqual([`${left} Tom`, 'monthlyItem Anne'])
  },
)

test('[R19] nor is the task taken for the dropped goal once the cell loses its figure', () => {
  for (const text of mergedAfterDropping('goal'))
    expect(shown(readText(applyToText(text, retype('500 ', '')(text))))).toContain('monthlyItem Tom')
})

test.each(KINDS)(
  '[O5] a %s that 0.9 dropped leaves its %s, although both now have another owner',
  (dropped, left) => {
    const { base, laptop } = releasedJson('c2f5698', 'dropped.json')[dropped]
    const [ours, theirs] = [docOfUpdate(laptop, 2), docOfUpdate(base, 3)]
    applyToDoc(theirs, set('Walk', { owners: 'Jo' })(readText(blocksOfDoc(theirs))), testId)
    const { doc } = mergeOnReturn(docOfUpdate(base), ours, theirs)
    expect(shown(readText(blocksOfDoc(ours)))).toEqual([`${left} Tom`, 'monthlyItem Anne'])
    expect(shown(readText(blocksOfDoc(doc)))).toEqual([`${left} Tom`, 'monthlyItem Jo'])
  },
)
