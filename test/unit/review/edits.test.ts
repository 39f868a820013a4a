import { expect, test } from 'vitest'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { exportForReview, planDoc, SOURCE } from '../../fixtures/review/plan.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const exported = await exportForReview(planDoc())

const element = (name: string, text: string): RegExp =>
  new RegExp(`<w:${name}>(?:(?!</w:${name}>).)*?${text}.*?</w:${name}>`, 'u')
const run = (text: string, format = ''): string => `<w:r><w:rPr>${format}</w:rPr><w:t>${text}</w:t></w:r>`
const p = (text: string, format = ''): string => `<w:p><w:pPr>${format}</w:pPr>${run(text)}</w:p>`
const cell = (text: string, format = ''): string => `<w:tc><w:tcPr>${format}</w:tcPr>${p(text)}</w:tc>`

const comment = (id: number, text: string): string =>
  `<w:comment w:id="${id}" w:author="甲"><w:p w14:paraId="${id}">${run(text)}</w:p></w:comment>`

function imported(from: string | RegExp, to: string): ReviewedPlan {
  const plan = new ReviewedPlan()
  plan.import(editPart(exported, (xml) => xml.replace(from, to)))
  return plan
}

test.each<[string, string | RegExp, string, string | RegExp, string]>([
  ['a clause is added', '报告。', '报告。接受监督。', '报告。', '报告。接受监督。'],
  [
    'a line is struck through',
    element('r', '走访'),
    run('走访退休教师', '<w:strike/>'),
    '3、走访退休教师\n',
    '',
  ],
  ['a paragraph is split', element('p', '解释'), p('本计划由') + p('办公室解释。'), '计划由', '计划由\n\n'],
  [
    'a paragraph mark is deleted',
    element('p', '棋赛'),
    p('举办棋赛，经费3000元', '<w:rPr><w:del/></w:rPr>'),
    '\n3、',
    '',
  ],
  [
    'a month’s first item, which another month repeats, is deleted',
    element('p', '例会'),
    '',
    /1、召开例会\n2(.*)\n3/u,
    '1$1\n2',
  ],
  [
    'a month gets a new first item',
    element('p', '六月份'),
    `$&${p('召开例会')}`,
    '清点图书',
    '1、召开例会\n2、清点图书',
  ],
  [
    'a month is added',
    element('p', '六月份'),
    `${p('五月份：')}${p('1、评选先进')}${p('2、体检')}$&`,
    '六月份',
    '五月份：\n1、评选先进\n2、体检\n六月份',
  ],
  ['a month is deleted', /六月份：|清点图书/gu, '', '六月份：\n清点图书\n', ''],
  [
    'an item moves to another month',
    /走访退休教师(.*清点图书.*?<\/w:p>)/u,
    `$1${p('走访退休教师')}`,
    /3、走访退休教师\n(.*)清点图书/su,
    '$11、清点图书\n2、走访退休教师',
  ],
  [
    'a section is added',
    element('p', '图书'),
    `$&${p('组织保障', '<w:pStyle w:val="Heading1"/>')}${p('专人负责。')}`,
    '## 三、',
    '## 三、组织保障\n\n专人负责。\n\n## 四、',
  ],
  ['a cell is cleared', '暂缓', '', '暂缓', ''],
  ['a column is deleted', /<w:tc>(?:(?!<w:tc>).)*?(?=<\/w:tr>)/gu, '', /[^|\n]*\|$/gmu, ''],
  ['a column is added', /<\/w:tr>/gu, `${cell('---')}$&`, /\|$/gmu, '|---|'],
  ['the table is deleted', element('tbl', '项目'), '', /^\|.*\n/gmu, ''],
])('%s', (_name, from, to, sourceFrom, sourceTo) => {
  const plan = imported(from, to)
  expect(new Set(plan.acceptAll())).toEqual(new Set(['applied']))
  plan.acceptAll()
  expect(plan.text).toBe(new ReviewedPlan(planDoc(SOURCE.replace(sourceFrom, sourceTo))).text)
  expect(plan.threads).toHaveLength(plan.suggestions.length + 1)
})

test('formatting, blank lines and a retyped number are no edits', () => {
  expect(
    imported(element('p', '走访'), `${p('')}<w:p>${run('3、走访', '<w:b/>')}${run('退休教师 ')}</w:p>`)
      .threads,
  ).toHaveLength(1)
})

test('a row added under a merged cell extends it', () => {
  const plan = imported(
    '</w:tbl>',
    `<w:tr>${cell('', '<w:vMerge/>')}${cell('200元')}${cell('资料')}</w:tr>$&`,
  )
  plan.acceptAll()
  expect(renderDocument(plan.doc).blocks.at(-1)).toMatchObject({
    rows: { 3: [{ rowSpan: 2 }, {}, {}], 4: [{ column: 1 }, { column: 2 }] },
  })
})

test('two reviewers of one paragraph get a suggestion each', () => {
  const insert = (author: string, text: string): string => `<w:ins w:author="${author}">${run(text)}</w:ins>`
  const runs =
    insert('甲', '始终') +
    run('坚持服务教职工，办好五件实事，年底向大会') +
    insert('乙', '书面') +
    run('报告。')
  expect(imported(element('p', '坚持'), `<w:p>${runs}</w:p>`).suggestions).toMatchObject([
    { word: { author: '甲' }, suggestion: '始终坚持服务教职工，' },
    { word: { author: '乙' }, suggestion: '年底向大会书面报告。' },
  ])
})

test.each([
  ['工会文件', '委员会文件', '“云岭中学工会文件” → “云岭中学委员会文件”'],
  ['四月份：', '', '“四月份：” → “”'],
  [element('p', '走访'), `${p('五月份：')}$&`, '“” → “五月份：”'],
])('an edit of generated text becomes a comment: %#', (from, to, text) => {
  expect(imported(from, to).threads.slice(1)).toMatchObject([{ text }])
})

test('Word’s reply links and resolved state are kept, and a long comment is kept whole', () => {
  const long = '详'.repeat(4_500)
  const comments = `<w:comments>${comment(7, '再议')}${comment(8, long)}${comment(9, '同意')}</w:comments>`
  const links = '<all><commentEx paraId="7" done="1"/><commentEx paraId="9" paraIdParent="7"/></all>'
  const plan = new ReviewedPlan()
  plan.import(
    editPart(
      editPart(exported, () => comments, 'word/comments.xml'),
      () => links,
      'word/commentsExtended.xml',
    ),
  )
  expect(plan.threads[1]).toMatchObject({ text: '再议', resolved: true, replies: [{ text: '同意' }] })
  expect(
    plan.threads
      .slice(2)
      .flatMap((thread) => [thread, ...thread.replies])
      .map(({ text }) => text)
      .join(''),
  ).toBe(long)
})

test('a second edit of a paragraph that was deleted meanwhile asks before it replaces the first', () => {
  const plan = new ReviewedPlan()
  plan.doc.getXmlFragment('body').delete(2)
  plan.import(editPart(exported, (xml) => xml.replace('坚持', '始终坚持').replace('大会', '教代会')))
  expect(plan.suggestions.map(({ word }) => word?.contested)).toEqual([true, true])
  expect(plan.acceptAll()).toEqual(['applied', 'changed'])
})

test('a new bullet joins its list', async () => {
  const plan = new ReviewedPlan()
  const { front, body } = readTree(plan.doc)
  const attrs = { list: '[{"type":"bulletList","attrs":{}}]', listItem: 'item' }
  writeTree(plan.doc, { front, body: body.map((node, index) => (index === 3 ? { ...node, attrs } : node)) })
  const bullet = p('即日施行。', '<w:numPr><w:numId w:val="1"/></w:numPr>')
  plan.import(
    editPart(await exportForReview(plan.doc), (xml) => xml.replace(element('p', '解释'), `$&${bullet}`)),
  )
  plan.acceptAll()
  expect(renderDocument(plan.doc).blocks[3]).toMatchObject({
    items: [{}, { blocks: [{ runs: [{ text: '即日施行。' }] }] }],
  })
})
