import { expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { ReadAs } from '#shared/plan/blocks/readAs.ts'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import type { Passage } from '#shared/reading/reader/gaps/gap.ts'
import { gapsOf } from '#shared/reading/reader/gaps/gaps.ts'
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

const TITLE = '云岭中学工会2027年工作计划\n'
const SCHEDULE = `${TITLE}一、活动安排\n`

const gapsIn = ({ front, blocks }: Text) => gapsOf(readPlan(front, blocks), blocks)
const summary = (text: Text): string[] =>
  gapsIn(text).map(({ kind, passages }) =>
    [kind, ...passages.map(({ months, words }) => `${months.join()} ${words}`.trim())].join(' / '),
  )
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
    const marks = own.map(({ start, end, months }) => ({
      name: 'readAs' as const,
      as,
      months: months.join(),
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
        return { block: id, start, end: start + words.length, words, months: [] }
      }),
  )
  return answer(text, passages, as)
}

const RUNS: Record<string, [source: string, gap: string]> = {
  'lines under days': [`${TITLE}4月9日\n举办棋赛\n林芳\n5月7日\n清点图书`, 'lines / 4 举办棋赛 / 5 清点图书'],
  'lines that start with a date in figures': [
    `${TITLE}4/9 举办棋赛\n5/17 清点图书`,
    'lines / 4 举办棋赛 / 5 清点图书',
  ],
  'lines above their dates': [
    `${TITLE}序号\n推进措施\n完成时限\n1\n举办棋赛；组织春游\n林芳\n周平\n2027.04\n2\n清点书屋的全部图书\n2027.05\n3`,
    'lines / 4 举办棋赛； / 4 组织春游 / 5 清点书屋的全部图书',
  ],
}

test.each(Object.entries(RUNS))(
  '[R12] %s are one question, and either answer closes it',
  async (_, [source, gap]) => {
    const text = await importOf(source)
    expect(summary(text)).toEqual([gap])
    const { passages = [], quote = '' } = gapsIn(text)[0] ?? {}
    for (const { words } of passages) expect(quote).toContain(words)
    const [yes, no] = [answer(text, passages, 'item'), answer(text, passages, 'checked')]
    expect(itemsIn(yes)).toEqual(gap.replaceAll('；', '').split(' / ').slice(1))
    expect([summary(yes), summary(no), itemsIn(no)]).toEqual([[], [], []])
  },
)

test.each([
  [`${TITLE}一、主要工作\n开学初：收缴会费\n期末：评优表彰`, 'lines / 开学初：收缴会费 / 期末：评优表彰'],
  [`${SCHEDULE}【3月·女工月】\n插花课\n健康讲座`, 'lines / 3 插花课 / 3 健康讲座'],
  [`${SCHEDULE}插花课（3.8）\n趣味运动会`, 'lines / 3 插花课（3.8） / 趣味运动会'],
  ['类别\t说明\n文体\t等候通知\n4月\t教工象棋交流\n其他\t另议\n待议\t另议', 'column / 4月'],
  ['周次\t事项\n1\t收缴会费\n2\t插花课', 'lines / 收缴会费 / 插花课'],
])('[R12] asks about %j, whose times the rules miss', async (source, gap) =>
  expect(summary(await importOf(source))).toEqual([gap]),
)

test('[R12] asks for the month of a line that continues a dated list', async () => {
  const text = await importOf(`${SCHEDULE}1、3月举办棋赛。\n2、4月组织春游。\n3、摄影展。\n4、6月清点图书。`)
  expect(summary(text)).toEqual(['lines / 摄影展。'])
  const passages = gapsIn(text).flatMap((gap) => gap.passages.map((one) => ({ ...one, months: [5] })))
  expect(itemsIn(answer(text, passages, 'item'))).toContain('5 摄影展')
})

test('[R12] asks once about a long text column, and quotes the whole table', async () => {
  const rows = '时间,活动名称,怎么做\n4月,棋赛,各分会先行选拔再集中比赛\n5月,春游,分两批前往郊外的湿地公园'
  const { front, blocks } = await importOf(rows, 'a.csv')
  const [gap, ...more] = gapsIn({ front, blocks })
  expect([gap, more]).toMatchObject([
    { kind: 'column', names: ['怎么做'], quote: rows.replaceAll(',', '\t') },
    [],
  ])
  const roles = new Map(gap?.kind === 'column' ? gap.roles.map(({ cell, role }) => [cell, role]) : [])
  const chosen = blocks.map((block) => {
    const role = roles.get(block.id)
    return role && block.cell ? { ...block, cell: { ...block.cell, role } } : block
  })
  expect(itemsIn({ front, blocks: chosen })).toHaveLength(4)
  expect(summary({ front, blocks: chosen })).toEqual([])
  expect(summary(answer({ front, blocks }, gap?.passages ?? [], 'checked'))).toEqual([])
})

test('[R12] asks about the figures of a goals section that gave no goal', async () => {
  const text = await importOf(
    `${TITLE}一、工作目标\n现有会员85名，2027年围绕一个中心。\n书屋可容纳30人的阅览区，活动经费3000元。`,
  )
  expect(summary(text)).toEqual(['figures / 书屋可容纳30人的阅览区 / 活动经费3000元'])
  const { front, blocks } = answer(text, gapsIn(text)[0]?.passages ?? [], 'goal')
  expect(readPlan(front, blocks).goals.map(({ value, unit }) => `${value}${unit}`)).toEqual([
    '30人',
    '3000元',
  ])
})

test.each(
  Object.entries({
    'a closing remark and signature': `${SCHEDULE}四月份：\n举办棋赛\n以上安排可能调整。\n云岭中学工会\n2026年12月9日`,
    'work for the whole year':
      '时间,事项,地点,参加人员\n全年,走访职工,各分会的办公室和宿舍,全体工会委员和小组长\n4月,举办棋赛,,',
    'outline numbers': `${TITLE}1.1 办好职工书屋\n1.2 开展读书活动`,
    'a roster': '姓名,部门,入会时间\n林芳,高一年级组办公室,2019.4',
    'a report': '云岭中学工会工作总结\n4/9 举办棋赛',
    'the past': `${TITLE}去年4月组织了春游。`,
  }),
)('asks nothing about %s', async (_, source) =>
  expect(summary(await importOf(source.replaceAll(',', '\t')))).toEqual([]),
)

test('[R13] marked words are read in any block, several in one', async () => {
  const prose = `${TITLE}一、主要措施\n4月，先摸清底数再补齐书目。多听职工意见。`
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
    blocks: plain.blocks.map((block, at) => (at === 1 ? { ...block, marks: formats } : block)),
  }
  const passages = gapsIn(formatted)[0]?.passages ?? []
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
  expect([itemsIn(next), summary(next)]).toEqual([['4 举办2028年棋赛'], []])
})

test('a goal’s budget is not asked about as another goal', async () => {
  const text = await importOf(`${TITLE}一、工作目标\n新建浴室3间，经费2万元。`)
  expect(readPlan(text.front, text.blocks).goals).toMatchObject([{ amount: { value: 20_000 } }])
  expect(summary(text)).toEqual([])
})
