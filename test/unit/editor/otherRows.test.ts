/** Types one dated line below each block of a plan. With GONGNI_CORPUS, it prints the counts for a folder of plans. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Plan } from '#shared/plan/plan.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { periodAfter } from '#shared/writing/period.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const CORPUS = process.env['GONGNI_CORPUS']
const CORPUS_MS = 900_000
const LINES = ['4月下旬办一次跳绳比赛。', '11月组织一次读书会。', '1月走访退休职工。']
const TERM = `2026—2027学年第二学期工会工作计划
一、主要工作
1、办好教工食堂。
二、月度安排
二月份：
1、开学慰问
2、每月办一次生日会
三月份：
1、健步走
六月份：
1、期末总结`

const datesOf = ({ goals, monthly }: Plan): [string, string][] =>
  [...goals, ...monthly].map((row) => [
    `${row.block} ${row.quote}`,
    `${'from' in row ? row.from : ''} ${row.to}`,
  ])

/** For each typed line, whether it changes another row's dates, without the stored period and with it. */
function typeEverywhere(source: string): { unstored: boolean; stored: boolean }[] {
  const [original, read] = [new HeadlessEditor(source), makeReader()]
  const before = blocksOfDoc(original.doc)
  const dates = new Map(datesOf(read(before.front, before.blocks).plan))
  const ends: number[] = []
  original.editor.state.doc.forEach(({ isTextblock, nodeSize }, at) => {
    if (isTextblock) ends.push(at + nodeSize - 1)
  })
  return ends.map((end, index) => {
    const text = original.reopened()
    text.editor.commands.setTextSelection(end)
    text.type('', LINES[index % LINES.length] ?? '')
    text.leave()
    text.editor.emit('destroy')
    const { front, blocks } = blocksOfDoc(text.doc)
    const [unstored = false, stored = false] = [null, periodAfter(before, { front, blocks }, read)].map(
      (period) =>
        datesOf(read({ ...front, period }, blocks).plan).some(
          ([row, own]) => (dates.get(row) ?? own) !== own,
        ),
    )
    return { unstored, stored }
  })
}

function countsFor(sources: readonly string[]): { lines: number; unstored: number; stored: number } {
  const all = sources.flatMap(typeEverywhere)
  const count = (name: 'unstored' | 'stored'): number => all.filter((one) => one[name]).length
  return { lines: all.length, unstored: count('unstored'), stored: count('stored') }
}

test('[R20] no typed line changes the dates of a term’s other rows', { timeout: CORPUS_MS }, () => {
  const { unstored, stored } = countsFor([TERM])
  expect([unstored > 0, stored]).toEqual([true, 0])
  if (CORPUS === undefined) return
  const files = readdirSync(CORPUS).filter((name) => name.endsWith('.txt'))
  console.log(countsFor(files.map((name) => readFileSync(join(CORPUS, name), 'utf8'))))
})
