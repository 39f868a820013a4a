/** A long table is written through excerpts of a few rows, which must act as the whole does where cells are merged. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { bodyAfter } from '#shared/text/merge/applying/change.ts'
import { textOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { divideByRows } from '#shared/writing/merge/divideByRows.ts'
import { write } from '#shared/writing/write.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, planOf, rowsIn, tableOf, written } from '../../harness/operations.ts'

const names = Array.from('东南西北中新老大小').flatMap((a) =>
  Array.from('甲乙丙丁戊己庚辛壬', (b) => `走访${a}${b}分会`),
)
const byMonth = names.map((name, at) => `${at % 9 === 0 ? `${at / 9 + 1}月` : '^'}|${name}|王芳`)

test('merged months take many operations without a reading for each', () => {
  const plain = planOf(tableOf('月份|工作内容|负责人', ...byMonth))
  let readings = 0
  const reread: ReadText['reread'] = (front, blocks) => {
    readings += 1
    return plain.reread(front, blocks)
  }
  const refs = rowsIn(plain)
  const after = written(
    { ...plain, reread },
    ...refs.slice(9, 20).map((entry): Operation => ({ type: 'move', entry, months: [7] })),
    ...refs.slice(20, 40).map((entry): Operation => ({ type: 'set', entry, changes: { owners: '李红' } })),
  )
  const expected = names.map(
    (name, at) =>
      `${name},${at >= 9 && at < 20 ? 7 : Math.floor(at / 9) + 1},${at >= 20 && at < 40 ? '李红' : '王芳'}`,
  )
  const values = rowsIn(after).map(({ entry, months }) => [entry.title, months, entry.owners].join())
  expect(values.toSorted()).toEqual(expected.toSorted())
  expect(readings).toBeLessThan(5)
})

test.each([1, 12])(
  'a row that moves to merged month %i leaves its month to the row that repeated it',
  (month) => {
    const rows = ['1月|举办棋赛', '^|举办球赛', '5月|组织春游', '|组织体检', '12月|召开年会', '^|评选先进']
    const text = planOf(tableOf('月份|工作内容|负责人', ...rows.map((row) => `${row}|王芳`)))
    const after = written(text, { type: 'move', entry: entryWith(text, '组织春游'), months: [month] })
    const months = Object.fromEntries(rowsIn(after).map((row) => [row.entry.title, row.months]))
    expect(months).toMatchObject({ 组织春游: [month], 组织体检: [5] })
  },
)

test('a new sum is a bare figure if one far above it is', () => {
  const rows = byMonth.map((row, at) => `${row}|${at === 20 ? 500 : ''}`)
  const text = planOf(tableOf('月份|工作内容|负责人|经费', ...rows))
  const entry = entryWith(text, '走访大乙分会')
  const after = written(text, { type: 'set', entry, changes: { budget: '650元' } })
  expect(linesIn(after)).toContain('走访大乙分会|王芳|650')
})

describe('an owner whose cell is merged over many rows of a long table', () => {
  const rows = names.map((name, at) => (at % 9 === 0 ? `${at / 9 + 1}月|${name}|王芳` : `^|${name}|^`))
  const text = planOf(tableOf('月份|工作内容|负责人', ...rows))
  const withOwner = (from: number, to: number): ReadText =>
    written(
      text,
      ...rowsIn(text)
        .slice(from, to)
        .map(({ block, index }): Operation => ({
          type: 'set',
          entry: { block, kind: 'monthlyItem', index },
          changes: { owners: '李红' },
        })),
    )

  test('stays for a far row that keeps her', () => {
    const owners = rowsIn(withOwner(36, 44)).map(({ entry }) => entry.owners.join())
    expect(owners).toEqual(names.map((_, at) => (at >= 36 && at < 44 ? '李红' : '王芳')))
  })

  test('is replaced in that cell if all its rows get the new one', () => {
    expect(linesIn(withOwner(36, 45))).toEqual(linesIn(text).with(37, `5月|${names[36]}|李红`))
  })
})

test('deleting a task in a long table with a row for each month clears the owner of its own row', () => {
  const text = planOf(tableOf('月份|工作内容|负责人', ...byMonth, '10月|1.举办棋赛¶2.举办球赛|'))
  const after = written(text, { type: 'delete', entry: entryWith(text, names[40] ?? '') })
  expect(linesIn(after).filter((line) => line.includes('王芳'))).toHaveLength(names.length - 1)
})

test.each([
  [3, 3],
  [20, 1],
])(
  '%i rows that are deleted among merged cells are %i suggestions, since each stores the whole table',
  (count, expected) => {
    const text = planOf(tableOf('月份|工作内容|负责人', ...byMonth))
    const doc = new Y.Doc()
    writeBlocks(doc, text.front, text.blocks)
    const base = readTree(doc).body
    const rows = rowsIn(text)
      .filter((_, at) => at % 3 === 1)
      .slice(0, count)
    applyToDoc(
      doc,
      write(
        text,
        rows.map((entry) => ({ type: 'delete', entry })),
        testId,
      ).change,
      testId,
    )
    const wanted = readTree(doc).body
    const changes = divideByRows(base, wanted)
    expect(changes).toHaveLength(expected)
    expect(bodyAfter(changes, base)?.map(textOf)).toEqual(wanted.map(textOf))
  },
)
