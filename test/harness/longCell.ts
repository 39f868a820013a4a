/** A schedule whose cell for May lists many tasks, and members' edits of them. */
import type * as Y from 'yjs'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { readText, write } from '#shared/writing/write.ts'
import { testId } from './ids.ts'
import { fork } from './merge/replicas.ts'
import { entryWith, planOf, tableOf } from './operations.ts'

const TREES = '松竹梅兰菊荷桃杏柳枫桂榕樟楠桦杉柏槐榆橙'

/** A different name for each of 160,000 numbers, without a figure that could be read as a value. */
export const nameOf = (at: number): string =>
  [0, 1, 2, 3].map((place) => TREES.charAt(Math.floor(at / TREES.length ** place) % TREES.length)).join('')

const numbered = (tasks: readonly string[]): string => tasks.map((task, at) => `${at + 1}.${task}`).join('¶')

export function scheduleOf(may: readonly string[], september: readonly string[] = ['看望退休教师']): Y.Doc {
  const table = tableOf('时间|工作安排', `5月|${numbered(may)}`, `9月|${numbered(september)}`)
  const { front, blocks } = planOf(`## 一、月程安排${table}`)
  const doc = fork(1)
  writeBlocks(doc, front, blocks)
  return doc
}

export type TaskEdit = [task: string, changes: ChangedWords | 'delete']

/** A member's copy of `base` after her edits. A draft of suggestions `isWordsOnly`. */
export function editedCopy(
  client: number,
  base: Y.Doc,
  edits: readonly TaskEdit[],
  { isWordsOnly = false } = {},
): Y.Doc {
  const text = readText(blocksOfDoc(base))
  const operations = edits.map(([task, changes]): Operation => {
    const entry = entryWith(text, task, 'monthlyItem')
    return changes === 'delete' ? { type: 'delete', entry } : { type: 'set', entry, changes }
  })
  const { change, refused } = write({ ...text, isWordsOnly }, operations, testId)
  if (refused.size > 0) throw new Error(`refused: ${JSON.stringify([...refused])}`)
  const doc = fork(client, base)
  applyToDoc(doc, change, testId)
  return doc
}
