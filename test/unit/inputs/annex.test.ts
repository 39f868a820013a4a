import { readFileSync } from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { readPastedText } from '../../../client/editor/paste/readPastedText.ts'
import { annexDoc, CHINESE, ENGLISH, exportDraft } from '../../fixtures/review/annexPlan.ts'
import {
  addRow,
  BUDGET,
  CELL_BREAKS,
  inTurn,
  NOTES,
  OWNER,
  retype,
  setCell,
  storedText,
  TIME,
  type XmlEdit,
} from '../../harness/annexFile.ts'
import { importOf } from '../../harness/importing.ts'
import { plainText } from '../../harness/plainText.ts'
import { editPart } from '../../harness/wordReview.ts'

const paperOf = (doc: Y.Doc): string => plainText(renderDocument(doc)).replace(/\n+/gu, '\n')
const saved = (file: Uint8Array, edit: XmlEdit = (xml) => xml): Uint8Array =>
  editPart(file, (xml) => `${edit(xml)} `)

async function imported(
  file: string | Uint8Array,
  name = '',
): Promise<Awaited<ReturnType<typeof importOf>> & { doc: Y.Doc }> {
  const read = await importOf(file, name)
  const doc = new Y.Doc()
  writeBlocks(doc, read.front, read.blocks, read.nodes)
  return { ...read, doc }
}

const exported = await exportDraft(annexDoc())
const PAPER = paperOf(annexDoc())

const SOURCES = {
  Chinese: CHINESE,
  English: ENGLISH,
  'an attachment of its own': CHINESE.replace('云岭中学工会委员会', '附件：会员名册\n\n$&'),
  'budgets outside the total': CHINESE.replace('6000元', '300元/人').replace('约3000元', '待定'),
  'two currencies': CHINESE.replace('6000元', '£500'),
  'three currencies': CHINESE.replace('6000元', 'NT$16,000').replace('约3000元', '$3200'),
  'a title that starts inside its sentence': ENGLISH.replace(
    'Quiz night',
    'On 9 March, we will run a quiz (Owner: Jo)',
  ),
  'a cleared value': CHINESE.replace('走访退休教师', '由孙丽负责走访退休教师（负责人：—）'),
  'a target of its own': CHINESE.replace('负责人：李明；', '目标：3个；$&').replace('，把书送到一线', ''),
  'a range and a bound': CHINESE.replace('6000元', '5000—6000元').replace('约3000', '不超过3000'),
}
const FILES: Record<string, (doc: Y.Doc) => Promise<string | Uint8Array>> = {
  'a saved Word file': async (doc) => saved(await exportDraft(doc)),
  HTML: (doc) => exportDraft(doc, 'html'),
  Markdown: (doc) => exportDraft(doc, 'md'),
  'pasted text': (doc) => Promise.resolve(paperOf(doc)),
}

test.each(
  Object.entries(SOURCES).flatMap(([name, source]) =>
    Object.entries(FILES).map(([format, write]) => ({ name, source, format, write })),
  ),
)('$format ($name) imports as a plan that prints the same paper', async ({ source, write }) => {
  const { doc, front, omitted } = await imported(await write(annexDoc(source)))
  expect(front.fields).toBe('annex')
  expect(storedText(doc)).not.toMatch(/任务分解表|Task table/u)
  expect(paperOf(doc)).toBe(paperOf(annexDoc(source)))
  expect(omitted).toEqual([])
})

test('a paper that is pasted into the editor is read alike', () => {
  const { front, blocks } = readPastedText(PAPER)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  expect(storedText(doc)).not.toContain('任务分解表')
  expect(paperOf(doc)).toBe(PAPER)
})

test('an unchanged Word file gives the stored words, and the setting that it was exported with', async () => {
  const { doc, front } = await imported(
    await exportDraft(annexDoc(CHINESE, null), 'docx', { fields: 'annex' }),
  )
  expect(front.fields).toBe('annex')
  expect(storedText(doc)).toBe(storedText(annexDoc()))
})

test('a name that is deleted in Word does not live on in the file', () => {
  const parts = Object.values(unzipSync(editPart(exported, retype('陈静', ''))))
  expect(parts.filter((part) => strFromU8(part).includes('陈静'))).toEqual([])
})

test('edited cells and sentences hold', async () => {
  const edit = inTurn(
    retype('学习。', '学习和培训。'),
    setCell(3, OWNER, ''),
    setCell(4, BUDGET, '9,000'),
    setCell(5, TIME, '4月'),
    setCell(6, NOTES, '线上召开'),
  )
  const { plan, doc, omitted } = await imported(saved(exported, edit))
  expect(
    plan.monthly.map(({ title, months, owner, amount }) =>
      [title, months.join(), owner, amount?.value].join(' ').trim(),
    ),
  ).toEqual([
    '加强理论学习和培训  王芳',
    '召开例会 3',
    '举办棋赛 3 陈静 9000',
    '召开例会 4 李明',
    '组织春游 4  3000',
    '开设瑜伽课 4',
    '走访退休教师 4',
  ])
  expect(storedText(doc)).toContain('例会（备注：线上召开')
  expect(omitted).toEqual([{ kind: 'annex', text: '400元×20' }])
})

test.each(Object.entries(CELL_BREAKS))('two figures in a cell with %s are kept as words', async (_, gap) => {
  const edit = inTurn(
    setCell(5, BUDGET, `300${gap}200`),
    addRow(8, '9', `开展植树${gap}活动`, '3月', '', '', ''),
  )
  const { plan, doc } = await imported(saved(exported, edit))
  expect(storedText(doc)).toContain('走访退休教师（经费：300、200）\n开展植树活动\n')
  expect(plan.monthly.flatMap(({ amount }) => amount?.value ?? [])).toEqual([8000, 3000])
})

test('a row that matches no sentence becomes an entry', async () => {
  const { doc } = await imported(
    saved(exported, addRow(8, '9', '开展植树活动', '3月12日', '赵磊', '500', '自带工具')),
  )
  expect(paperOf(doc)).toContain('开展植树活动\t3月12日\t赵磊\t500\t')
  expect(paperOf(doc)).toContain('4、开展植树活动（备注：自带工具）\n四月份')
})

test('a new row does not take the words of another activity', async () => {
  const source = CHINESE.replace('委员要按岗位职责开展工作', '开展读书活动')
  const row = addRow(1, '2', '开展植树活动', '3月', '赵磊', '500', '')
  const { doc } = await imported(saved(await exportDraft(annexDoc(source)), row))
  expect(storedText(doc)).toContain('开展植树活动（负责人：赵磊；经费：500元）')
})

test('a file that LibreOffice saved gives each entry once', async () => {
  const { doc } = await imported(readFileSync(new URL('../../fixtures/review/annex.docx', import.meta.url)))
  expect(paperOf(doc)).toBe(
    PAPER.replaceAll('春游', '春游和野餐')
      .replace('6,000', '7,500')
      .replace(/17(,?)000/gu, '18$1500')
      .replace('3月\t王芳', '3月\t')
      .replace('教师\t3月\t', '$&赵磊'),
  )
})

test('an item that has the words of two goals is not written twice', async () => {
  const source = CHINESE.replace('## 二', '扩大合唱团，力争发展到20人，动员4名男教师加入。\n\n$&')
  const row = ['9', '扩大合唱团，力争发展到20人，动员4名男教师加入', '', '赵磊', '', '']
  const { doc, plan } = await imported(saved(await exportDraft(annexDoc(source)), addRow(4, ...row)))
  expect(storedText(doc).match(/合唱团/gu)).toHaveLength(1)
  expect(plan.monthly.filter(({ owner }) => owner === '赵磊')).toHaveLength(1)
})

test.each([
  ['other headings', PAPER.replace('内容', '任务')],
  ['rows that its text lacks', PAPER.replace(/一、[^]*?附件：/u, '各项工作见附件。\n附件：')],
])('somebody’s own 任务分解表 with %s stays a table', async (_, text) => {
  const { front, blocks } = await imported(text)
  expect(front.fields).toBeUndefined()
  expect(blocks.filter(({ cell }) => cell?.column === 1)).toHaveLength(10)
})
