import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { importOf } from '../../harness/importing.ts'

/** Reads a stored plan in which every match is struck through. */
async function readStruck(source: string, struck: RegExp) {
  const { front, blocks: plain } = await importOf(source)
  const marked = plain.map((block) => ({
    ...block,
    marks: Array.from(block.text.matchAll(struck), ({ 0: text, index }) => ({
      name: 'strike' as const,
      from: index,
      to: index + text.length,
    })),
  }))
  const doc = new Y.Doc()
  writeBlocks(doc, front, marked)
  const { blocks } = blocksOfDoc(doc)
  const plan = readPlan(front, blocks)
  const read = makeReader()
  read(front, plain)
  expect(read(front, blocks).plan).toEqual(plan)
  expect(readPlan(front, contentOfNodes(front, storedNodes(doc)).blocks)).toEqual(plan)
  return plan
}

test('[R3] struck text is neither read nor quoted, and offsets still count it', async () => {
  const { goals } = await readStruck('一、工作目标\n发展会员20名，新建书屋46个。', /发展会员20名，|4/gu)
  expect(goals).toMatchObject([{ value: 6, quote: '新建书屋6个', start: 8 }])
})

test('a struck item is gone, even if its full stop remains', async () => {
  expect(await readStruck('四月份：\n1、举办棋赛。\n2、清点图书。', /举办棋赛/gu)).toMatchObject({
    monthly: [{ months: [4], task: '清点图书' }],
  })
})

test('a struck row is gone, and a struck time leaves its task undated', async () => {
  const table = '时间,事项,负责人\n3月,举办棋赛,林芳\n4月,清点图书,周平\n5月,组织春游,林芳'
  expect(await readStruck(table, /林芳|[45]月|组织春游/gu)).toMatchObject({
    monthly: [
      { months: [3], owner: null },
      { months: [], task: '清点图书' },
    ],
  })
})
