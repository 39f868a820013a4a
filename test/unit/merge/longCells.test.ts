/** A task keeps its title when it moves into a numbered cell, so a late suggestion still finds it. */
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readText } from '#shared/writing/write.ts'
import { editedCopy, nameOf, scheduleOf } from '../../harness/longCell.ts'
import { rowsIn } from '../../harness/operations.ts'
import { acceptLate } from '../../harness/rows/product.ts'

const taskOf = (at: number): string => `举办${nameOf(at)}比赛`
const tasks = (count: number): string[] => Array.from({ length: count }, (_, at) => taskOf(at))
const cellsIn = (doc: Y.Doc) => rowsIn(readText(blocksOfDoc(doc))).map(({ cells }) => cells)

test.each([
  { name: 'four of 200 tasks', may: tasks(200), moved: [1, 60, 120, 198].map(taskOf) },
  {
    name: 'a task that starts with a digit',
    may: ['检查食堂', '组织春游¶3D打印体验课'],
    moved: ['3D打印体验课'],
  },
  {
    name: 'a task that follows number 99',
    may: ['检查食堂', '组织春游'],
    september: tasks(99),
    moved: ['组织春游'],
  },
])('a suggested budget follows a move: $name', ({ may, september, moved }) => {
  const base = scheduleOf(may, september)
  const today = editedCopy(
    2,
    base,
    moved.map((task) => [task, { due: '9月' }]),
  )
  const draft = editedCopy(
    3,
    base,
    moved.map((task) => [task, { budget: '650元' }]),
    { isWordsOnly: true },
  )

  expect(acceptLate(base, draft, today)).toEqual([{ outcome: 'applied' }])

  const before = cellsIn(base)
  const changed = before.filter(({ title }) => moved.some((task) => title.endsWith(task)))
  expect(cellsIn(today)).toEqual([
    ...before.filter((cells) => !changed.includes(cells)),
    ...changed.map((cells) => ({ ...cells, time: '9月', budget: '650元' })),
  ])
})
