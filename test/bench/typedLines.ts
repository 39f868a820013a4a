/** How many single typed lines change the dates of other rows, with the stored period and without it. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plan } from '#shared/plan/plan.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { periodAfter } from '#shared/writing/period.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { sized } from './quick.ts'

const PLACES = sized(12, 2)
const LINES = [
  '4月下旬办一次跳绳比赛。',
  '11月组织一次读书会。',
  '1月走访退休职工。',
  '2030年前建成职工书屋。',
]

function datesOf({ goals, monthly }: Plan): Map<string, string> {
  return new Map(
    [...goals, ...monthly].map((row) => [
      `${row.block} ${row.quote}`,
      JSON.stringify(['from' in row && row.from, row.to]),
    ]),
  )
}

export function typedLines({ plans }: { plans?: string }): void {
  const sources =
    plans === undefined
      ? [SCHOOL_YEAR]
      : readdirSync(plans)
          .filter((name) => name.endsWith('.txt'))
          .map((name) => readFileSync(join(plans, name), 'utf8'))
  let [edits, withoutPeriod, withPeriod] = [0, 0, 0]
  for (const source of sources) {
    const [original, read] = [new HeadlessEditor(source), makeReader()]
    const before = blocksOfDoc(original.doc)
    const dates = datesOf(read(before.front, before.blocks).plan)
    const movesRows = (plan: Plan): number =>
      Number([...datesOf(plan)].some(([row, own]) => (dates.get(row) ?? own) !== own))
    const ends: number[] = []
    original.editor.state.doc.forEach(
      ({ isTextblock, nodeSize }, at) => isTextblock && ends.push(at + nodeSize - 1),
    )
    for (let place = 0; place < PLACES; place++) {
      const text = original.reopened()
      text.editor.commands.setTextSelection(ends[Math.floor(((place + 0.5) * ends.length) / PLACES)] ?? 1)
      text.type('', LINES[(place + edits / PLACES) % LINES.length] ?? '')
      text.leave()
      const { front, blocks } = blocksOfDoc(text.doc)
      withoutPeriod += movesRows(read({ ...front, period: null }, blocks).plan)
      withPeriod += movesRows(
        read({ ...front, period: periodAfter(before, { front, blocks }, read) }, blocks).plan,
      )
      text.editor.emit('destroy')
    }
    edits += PLACES
  }
  console.log(
    `${edits} typed lines in ${sources.length} plans. Those that change another row's dates: ${withPeriod}, and ${withoutPeriod} without the stored period`,
  )
}
