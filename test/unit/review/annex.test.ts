import { readFileSync } from 'node:fs'
import { strToU8, unzipSync, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { readPlan } from '#shared/reading/reader/read.ts'
import { suggestedText } from '#shared/record/threads.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { annexDoc, CHINESE, ENGLISH, exportDraft } from '../../fixtures/review/annexPlan.ts'
import {
  addRow,
  BUDGET,
  CELL_BREAKS,
  editRow,
  inTurn,
  NOTES,
  OWNER,
  retype,
  run,
  setCell,
  storedText,
  TIME,
  TITLE,
  type XmlEdit,
} from '../../harness/annexFile.ts'
import { fixOf } from '../../harness/correcting.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const TEXT = storedText(annexDoc())
const exported = await exportDraft(annexDoc())

function reviewed(edit: XmlEdit, file = exported, doc = annexDoc()): ReviewedPlan {
  const plan = new ReviewedPlan(doc, false)
  plan.import(editPart(file, edit))
  return plan
}

function accepted(plan: ReviewedPlan): string {
  expect(plan.acceptAll().filter((outcome) => outcome !== 'applied')).toEqual([])
  return storedText(plan.doc)
}

const remarks = (plan: ReviewedPlan): string[][] =>
  plan.threads.flatMap(({ text, anchor }) => (text ? [[anchor?.quote ?? '', text]] : []))

const paragraph = (text: string): RegExp => new RegExp(`<w:p>(?:(?!</w:p>).)*?${text}.*?</w:p>`, 'u')
const p = (text: string): string => `<w:p>${run(text)}</w:p>`

const WITH_TABLE = `${ENGLISH}
## Events

| Month | Activity | Owner | Budget |
|---|---|---|---|
| May | Plant sale | Jo | =20*3 |
| June | Barbecue (Repeats: weekly) | Sam | £400 |
`
const WITH_ATTACHMENT = CHINESE.replace('云岭中学工会委员会', '附件：会员名册\n\n$&')

test.each<[string, () => Y.Doc, ('annex' | 'inline')?]>([
  ['the setting annex', () => annexDoc()],
  ['the setting inline', () => annexDoc(CHINESE, 'inline')],
  ['the option annex', () => annexDoc(CHINESE, null), 'annex'],
  ['the option inline', () => annexDoc(), 'inline'],
  ['an English table', () => annexDoc(WITH_TABLE)],
  ['an attachment of its own', () => annexDoc(WITH_ATTACHMENT)],
])('an untouched file with %s gives nothing, and an edited one only its edit', async (_, create, fields) => {
  const file = await exportDraft(create(), 'docx', { fields })
  expect(reviewed((xml) => xml, file, create()).threads).toEqual([])
  const [from, to] = storedText(create()).includes('棋赛')
    ? ['举办棋赛', '举办象棋赛']
    : ['Barbecue', 'Big barbecue']
  const plan = reviewed(retype(from, to), file, create())
  expect(plan.threads).toHaveLength(1)
  expect(accepted(plan)).toBe(storedText(create()).replace(from, to))
})

describe('an edited sentence keeps its fields', () => {
  test.each<[string, XmlEdit, string | RegExp, string]>([
    ['words are added before an absent bracket', retype('组织春游', '组织春游和野餐'), '春游', '春游和野餐'],
    ['the words before it are replaced', retype('组织春游', '组织踏青'), '春游', '踏青'],
    ['all its words are replaced', retype('组织春游', '去植物园'), '组织春游', '去植物园'],
    ['the words after it are replaced', retype('，把书送到', '，让书到达'), '把书送到', '让书到达'],
    [
      'both sides are replaced',
      retype('书屋，把书', '阅览室；将图书'),
      /书屋(.*)，把书/u,
      '阅览室$1；将图书',
    ],
    ['a clause is added', retype('学习。', '学习，提高素质。'), '王芳）。', '王芳），提高素质。'],
    ['the rest of its bracket is edited', retype('礼堂', '操场'), '礼堂', '操场'],
    ['the rest of its bracket is deleted', retype('（地点：礼堂）', ''), '地点：礼堂；', ''],
    [
      'another sentence is deleted',
      retype('委员要按岗位职责开展工作。', ''),
      '委员要按岗位职责开展工作。',
      '',
    ],
    [
      'its paragraph is split',
      retype(paragraph('新建'), p('新建2个职工书屋。') + p('把书送到一线。')),
      '元），把',
      '元）。\n把',
    ],
    [
      'it is moved to another paragraph',
      inTurn(
        retype(paragraph('新建'), ''),
        retype('开展工作。', '开展工作。新建2个职工书屋，把书送到一线。'),
      ),
      '工作。\n',
      '工作。',
    ],
    [
      'its item is moved to another month',
      inTurn(retype(paragraph('组织春游'), ''), retype(paragraph('走访'), `$&${p('4、组织春游')}`)),
      /(召开例会（负责人：李明）\n)(.*\n)/u,
      '$2$1',
    ],
  ])('if %s', (_, edit, from, to) => {
    const plan = reviewed(edit)
    expect(remarks(plan)).toEqual([])
    expect(accepted(plan)).toBe(TEXT.replace(from, to))
  })

  test('and its formats', () => {
    const plan = reviewed(retype('学习。', '学习和培训。'))
    accepted(plan)
    expect(
      readTree(plan.doc)
        .body[2]?.runs.map(({ text }) => text)
        .slice(0, 2),
    ).toEqual(['加强', '理论'])
  })

  test('but a deleted sentence leaves none of them to its neighbour', () => {
    const plan = reviewed(retype(paragraph('加强'), p('委员要按岗位职责开展工作。')))
    expect(accepted(plan)).toBe(TEXT.replace('加强理论学习（本项负责人：王芳）。', ''))
  })
})

test('a sum that is printed in place of its working can be edited', async () => {
  const doc = annexDoc(CHINESE, 'inline')
  const plan = reviewed(retype('8000元（400元×20）', '9000元'), await exportDraft(doc), doc)
  expect(accepted(plan)).toBe(TEXT.replace('=400*20', '9000元'))
})

describe('an edited cell is one suggestion for its field', () => {
  test.each<[string, XmlEdit, string | RegExp, string]>([
    ['an owner', setCell(6, OWNER, '赵磊'), '例会（负责人：李明', '例会（负责人：赵磊'],
    ['a first owner', setCell(5, OWNER, '赵磊、孙丽'), '退休教师', '退休教师（负责人：赵磊、孙丽）'],
    ['an emptied owner', setCell(3, OWNER, ''), '例会（负责人：王芳）', '例会'],
    ['a budget', setCell(2, BUDGET, '7,500'), '6000元', '7500元'],
    ['a budget in its own unit', setCell(2, BUDGET, '1.2万元'), '6000元', '1.2万元'],
    ['an emptied budget', setCell(2, BUDGET, ''), '；经费：6000元', ''],
    [
      'a budget with its working',
      inTurn(setCell(4, BUDGET, '8,400'), setCell(4, NOTES, '400元×21')),
      '=400*20',
      '8400元（400元×21）',
    ],
    ['a budget that had a working', setCell(4, BUDGET, '9000'), '=400*20', '9000元'],
    ['a day', setCell(7, TIME, '4月24日'), '17日', '24日'],
    ['a frequency', setCell(8, TIME, '4月 每月两次'), '每周一次', '每月两次'],
    ['a status', setCell(8, NOTES, ''), '；状态：待定', ''],
    ['a title', setCell(7, TITLE, '组织春游踏青'), '春游', '春游踏青'],
  ])('%s', (_, edit, from, to) => {
    const plan = reviewed(edit)
    expect(plan.threads).toHaveLength(1)
    expect(accepted(plan)).toBe(TEXT.replace(from, to))
    expect(plan.import(editPart(exported, edit))).toEqual([])
  })

  test('a month moves the item', () => {
    const plan = reviewed(setCell(5, TIME, '4月'))
    expect(plan.threads).toHaveLength(1)
    accepted(plan)
    const { front, blocks } = blocksOfDoc(plan.doc)
    expect(
      readPlan(front, blocks)
        .monthly.filter(({ months }) => months[0] === 4)
        .map(({ title }) => title),
    ).toContain('走访退休教师')
  })

  test('a value in the author’s table is replaced in its cell', async () => {
    const doc = annexDoc(WITH_TABLE)
    const plan = reviewed(
      inTurn(setCell(5, OWNER, 'Kim'), setCell(6, BUDGET, '450')),
      await exportDraft(doc),
      doc,
    )
    expect(plan.threads).toHaveLength(2)
    expect(accepted(plan)).toBe(storedText(annexDoc(WITH_TABLE)).replace('Jo', 'Kim').replace('£400', '£450'))
  })

  test.each(['first to last', 'last to first'])(
    'two cells and the sentence of one entry, accepted %s',
    (order) => {
      const plan = reviewed(
        inTurn(
          retype('走访退休', '慰问退休'),
          setCell(5, OWNER, '赵磊', '赵校长'),
          setCell(5, BUDGET, '900'),
        ),
      )
      expect(plan.suggestions.map(({ word }) => word?.author)).toEqual(['', '赵校长', ''])
      plan.acceptAll(order === 'first to last' ? plan.suggestions : plan.suggestions.reverse())
      expect(storedText(plan.doc)).toBe(
        TEXT.replace('走访退休教师', '慰问退休教师（负责人：赵磊；经费：900元）'),
      )
    },
  )

  test('the same edit in the sentence and in the title is one suggestion', () => {
    expect(
      reviewed(inTurn(retype('组织春游', '组织秋游'), setCell(7, TITLE, '组织秋游'))).threads,
    ).toHaveLength(1)
  })

  test('a colleague’s edits stay, and one of the same value is flagged', () => {
    const plan = new ReviewedPlan(annexDoc(), false)
    plan.type('举办棋赛', '举办围棋赛')
    plan.type('6000', '6500')
    plan.type('组织春游（', '组织春游（负责人：孙丽；')
    plan.import(
      editPart(
        exported,
        inTurn(setCell(4, OWNER, '赵磊'), setCell(2, BUDGET, '7000'), setCell(7, OWNER, '孙丽')),
      ),
    )
    expect(
      plan.suggestions.filter(({ word }) => word?.contested).map(({ suggestion }) => suggestion),
    ).toEqual([expect.stringContaining('7000元')])
    plan.acceptAll()
    expect(storedText(plan.doc)).toBe(
      TEXT.replace('棋赛', '围棋赛')
        .replace('陈静', '赵磊')
        .replace('6000', '7000')
        .replace('春游（', '春游（负责人：孙丽；'),
    )
  })
})

test.each<[string, XmlEdit, string[][]]>([
  [
    'a new row',
    addRow(5, '6', '开展植树活动', '3月', '赵磊', '500', ''),
    [['2027年1月8日', '“” → “6 | 开展植树活动 | 3月 | 赵磊 | 500”']],
  ],
  [
    'a deleted row, after which the others were renumbered',
    inTurn(
      editRow(3, () => ''),
      ...[3, 4, 5, 6, 7].map((row) => setCell(row, 0, String(row))),
    ),
    [['召开例会（负责人：王芳）', '“3 | 召开例会 | 3月 | 王芳” → “”']],
  ],
  ['a remark', setCell(2, NOTES, '先问校长'), [['新建2个职工书屋', '“” → “先问校长”']]],
  ['a row’s number', setCell(5, 0, '50'), [['走访退休教师', '“5” → “50”']]],
  [
    'the total',
    retype('17,000', '18,000'),
    [['2027年1月8日', '“合计 | 17,000 | 估算” → “合计 | 18,000 | 估算”']],
  ],
  [
    'the line that names the annex',
    retype('附件：任务分解表', '附件：分工表'),
    [['云岭中学工会委员会', '“附件：任务分解表” → “附件：分工表”']],
  ],
])('%s arrives as a comment', (_, edit, expected) => {
  const plan = reviewed(edit)
  expect(plan.suggestions).toEqual([])
  expect(remarks(plan)).toEqual(expected)
})

describe.each(Object.entries(CELL_BREAKS))('a cell with %s', (_, gap) => {
  const SOURCE = CHINESE.replace('负责人：李明；', '目标：12个；$&')
  const TARGET = 2

  test.each<[string, XmlEdit, string, string]>([
    ['two sums as words', setCell(2, BUDGET, `300${gap}200`), '6000元', '300、200'],
    ['two targets as words', setCell(2, TARGET, `20${gap}100个`), '12个', '20、100个'],
    ['the digits of its old figure apart', setCell(2, TARGET, `1${gap}2个`), '12个', '1、2个'],
    ['two days apart', setCell(7, TIME, `4月1${gap}5日`), '17日', '1、5日'],
    ['a figure with its unit', setCell(2, BUDGET, `3${gap}万`), '6000元', '30000元'],
    ['a title on one line', setCell(7, TITLE, `组织春游${gap}踏青`), '春游', '春游踏青'],
  ])('keeps %s', async (_name, edit, from, to) => {
    const plan = reviewed(edit, await exportDraft(annexDoc(SOURCE)), annexDoc(SOURCE))
    expect(accepted(plan)).toBe(storedText(annexDoc(SOURCE)).replace(from, to))
  })
})

test('a short title that is retyped in its row is a rename', () => {
  expect(accepted(reviewed(setCell(5, TITLE, '送温暖')))).toBe(TEXT.replace('走访退休教师', '送温暖'))
})

test('a deleted annex or column clears no field', () => {
  const withoutOwners = inTurn(
    ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map((row) =>
      editRow(row, (xml) => xml.split('<w:tc>').toSpliced(OWNER, 1).join('<w:tc>')),
    ),
  )
  for (const edit of [retype(/<w:tbl>.*<\/w:tbl>/u, ''), withoutOwners]) {
    const plan = reviewed(edit)
    expect(plan.suggestions).toEqual([])
    expect(remarks(plan)).toEqual([[expect.any(String), expect.stringContaining('负责人')]])
  }
})

test('a comment on a row lands on its entry', () => {
  const marked = editRow(
    6,
    retype(
      /<w:r>(?:(?!<w:r>).)*?李明.*?<\/w:r>/u,
      '<w:commentRangeStart w:id="1"/>$&<w:commentRangeEnd w:id="1"/>',
    ),
  )
  const comments = `<w:comments xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:comment w:id="1" w:author="甲">${p('他那时出差。')}</w:comment></w:comments>`
  const file = zipSync({ ...unzipSync(exported), 'word/comments.xml': strToU8(comments) })
  expect(remarks(reviewed(marked, file))).toEqual([['召开例会（负责人：李明）', '他那时出差。']])
})

test('a file that LibreOffice saved gives its tracked edits and its comment', () => {
  const plan = new ReviewedPlan(annexDoc(), false)
  plan.import(readFileSync(new URL('../../fixtures/review/annex.docx', import.meta.url)))
  expect(plan.suggestions.map(({ word }) => word?.author)).toEqual(['赵校长', '赵校长', '赵校长', '赵校长'])
  expect(remarks(plan)).toEqual([[expect.stringContaining('举办棋赛'), '请再找一位。']])
  expect(accepted(plan)).toBe(
    TEXT.replace('春游', '春游和野餐')
      .replace('6000', '7500')
      .replace('例会（负责人：王芳）', '例会')
      .replace('退休教师', '退休教师（负责人：赵磊）'),
  )
})

describe('an edited owner', () => {
  test('reaches a list item, which keeps its formats', async () => {
    const doc = annexDoc()
    const { front, body } = readTree(doc)
    const list = { list: '[{"type":"orderedList","attrs":{"start":3}}]', listItem: 'listed' }
    writeTree(doc, { front, body: body.map((node, at) => (at === 2 ? { ...node, attrs: list } : node)) })
    const plan = reviewed(setCell(1, OWNER, '赵磊'), await exportDraft(doc), doc)
    expect(plan.suggestions.map(({ word }) => word?.contested)).toEqual([undefined])
    expect(accepted(plan)).toBe(TEXT.replace('王芳', '赵磊'))
    expect(readTree(doc).body[2]?.runs[1]).toEqual(body[2]?.runs[1])
  })

  test('of an entry that a colleague deleted is still shown', () => {
    const doc = annexDoc()
    const { front, body } = readTree(doc)
    writeTree(doc, { front, body: body.filter((node) => !ownText(node).includes('棋赛')) })
    const plan = reviewed(setCell(4, OWNER, '赵磊'), exported, doc)
    expect(plan.suggestions.map(({ word }) => word?.contested)).toEqual([true])
    expect(plan.suggestions.map((one) => suggestedText(one)?.after).join()).toContain('赵磊')
  })

  test('is a comment if a stored correction would override its words', async () => {
    const { front, blocks } = blocksOfDoc(annexDoc())
    const fix = fixOf({ owners: ['孙丽'] })
    const doc = new Y.Doc()
    writeBlocks(
      doc,
      front,
      blocks.map((block) => (block.text === '走访退休教师' ? { ...block, fix } : block)),
    )
    const plan = reviewed(setCell(5, OWNER, '赵磊'), await exportDraft(doc), doc)
    expect(plan.suggestions).toEqual([])
    expect(remarks(plan)).toEqual([['走访退休教师', '“孙丽” → “赵磊”']])
  })
})

test.each<[string, string, XmlEdit, string, string]>([
  [
    'a title with the annex’s capital',
    ENGLISH.replace('Quiz night', 'On 9 March, we will run a quiz'),
    retype('We will run a quiz', 'We will run a music quiz'),
    'a quiz',
    'a music quiz',
  ],
  [
    'a figure among several currencies',
    CHINESE.replace('6000元', 'NT$16,000'),
    retype('NT$16,000', 'NT$18,500'),
    'NT$16,000',
    'NT$18500',
  ],
])('an edit of %s reaches its sentence', async (_, source, edit, from, to) => {
  const create = (): Y.Doc => annexDoc(source)
  const plan = reviewed(edit, await exportDraft(create()), create())
  expect(accepted(plan)).toBe(storedText(create()).replace(from, to))
})
