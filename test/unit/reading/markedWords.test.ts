import { expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { ReadAs } from '#shared/plan/blocks/readAs.ts'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { validateNodes } from '#shared/text/validateNodes.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { testId } from '../../harness/ids.ts'
import { importOf } from '../../harness/importing.ts'

type Text = { front: Front; blocks: Block[] }
type Passage = { block: string; start: number; end: number }

const TITLE = '云岭中学工会2027年工作计划\n'
const SCHEDULE = `${TITLE}一、活动安排\n`

const itemsIn = ({ front, blocks }: Text): string[] =>
  readPlan(front, blocks).monthly.map(({ months, task }) => `${months.join()} ${task}`.trim())

function docOf({ front, blocks }: Text): Y.Doc {
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return doc
}

/** Marks the passages, and reads the text back from a Yjs document. */
function answer({ front, blocks }: Text, passages: readonly Passage[], as: ReadAs['as']): Text {
  const marked = blocks.map((block) => {
    const own = passages.filter((one) => one.block === block.id)
    const marks = own.map(({ start, end }) => ({
      name: 'readAs' as const,
      as,
      months: '',
      key: start,
      from: start,
      to: end,
    }))
    return { ...block, marks: [...(block.marks ?? []), ...marks] }
  })
  return blocksOfDoc(docOf({ front, blocks: marked }))
}

async function select(source: string, as: ReadAs['as'], ...selections: string[]): Promise<Text> {
  const text = await importOf(source)
  const passages = selections.flatMap((words) =>
    text.blocks
      .filter((block) => block.text.includes(words))
      .map(({ id, text: all }) => {
        const start = all.indexOf(words)
        return { block: id, start, end: start + words.length }
      }),
  )
  return answer(text, passages, as)
}

test('[R13] marked words are read in any block, several in one', async () => {
  const prose = `${TITLE}一、主要措施\n各分会4月，先摸清底数再补齐书目。多听职工意见。`
  expect(itemsIn(await select(prose, 'item', '摸清底数', '再补齐书目'))).toEqual([
    '4 摸清底数',
    '4 再补齐书目',
  ])
  const undated = await select(prose, 'item', '多听职工意见')
  expect(itemsIn(undated)).toContain('多听职工意见')
  const { front, blocks } = await select(prose, 'goal', '主要措施', '多听职工意见')
  expect(readPlan(front, blocks).goals).toMatchObject([
    { quote: '主要措施' },
    { quote: '多听职工意见', value: null },
  ])
})

test('[R13] marked words in a cell have the time and owner of their row', async () => {
  const { front, blocks } = await select(
    '时间,事项,负责人,备注\n4月9日,举办棋赛,林芳,赛后合影',
    'item',
    '合影',
  )
  expect(readPlan(front, blocks).monthly[1]).toMatchObject({
    task: '合影',
    months: [4],
    time: '4月9日',
    owner: '林芳',
  })
})

test('[R13] an item block keeps its own item until all of it is marked', async () => {
  const source = `${SCHEDULE}四月份：举办棋赛，清点图书。`
  expect(itemsIn(await select(source, 'item', '清点图书'))).toEqual(['4 举办棋赛，清点图书', '4 清点图书'])
  expect(itemsIn(await select(source, 'item', '举办棋赛', '清点图书'))).toEqual(['4 举办棋赛', '4 清点图书'])
})

test('[R13] a mark survives other formats, JSON and next year’s copy, and is not printed', async () => {
  const plain = await importOf(`${TITLE}4/9 举办2027年旧棋赛`)
  const formats = [
    { name: 'bold' as const, from: 4, to: 6 },
    { name: 'strike' as const, from: 11, to: 12 },
  ]
  const formatted = {
    ...plain,
    // As a paragraph, the line is a row only by its mark.
    blocks: plain.blocks.map((block, at): Block =>
      at === 1 ? { id: block.id, kind: 'paragraph', text: block.text, marks: formats } : block,
    ),
  }
  const passages = [{ start: 4, end: 14 }]
  const marked = formatted.blocks.map((block, at): Block => {
    const marks = passages.map(({ start: from, end: to }) => ({
      name: 'readAs' as const,
      as: 'item' as const,
      months: '4',
      key: 0,
      from,
      to,
    }))
    return at === 1 ? { ...block, marks: [...formats, ...marks] } : block
  })
  const doc = docOf({ front: plain.front, blocks: marked })
  const { front, blocks } = blocksOfDoc(doc)
  expect(makeReader()(front, blocks).plan.monthly).toMatchObject([
    { task: '举办2027年棋赛', time: '4月9日', start: 4 },
  ])
  expect(renderDocument(doc)).toEqual(renderDocument(docOf(formatted)))
  const { nodes, invalid } = validateNodes(storedNodes(doc))
  expect([invalid, itemsIn(contentOfNodes(front, nodes))]).toEqual([null, ['4 举办2027年棋赛']])
  const next = draftNextYear({ front, nodes, progress: null }, 1, testId)
  expect(itemsIn(next)).toEqual(['4 举办2028年棋赛'])
})
