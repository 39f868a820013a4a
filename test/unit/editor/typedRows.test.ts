/** Which typed or edited lines are rows, and the members whom they name. */
import { expect, test } from 'vitest'
import { reviewText } from '#shared/documents/lastLook/lastLook.ts'
import { rowOffers } from '#shared/reading/table/rowOffers.ts'
import { quoteSpan } from '#shared/reading/reader/entries.ts'
import { answerLine, answerSum, retype, roleOf, textOf } from '../../harness/answers.ts'
import { runOperations, typedPlanOf, watchLeftLines } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

test('[R17] a typed line is owned by the members whom it names, and 我 is its author', async () => {
  const page = new HeadlessEditor()
  const stop = watchLeftLines(page.editor, () => ({ people: ['王芳', '李敏', '陈晓燕'], author: '王芳' }))
  page.type('3月\n插花 李敏 2000\n慰问李敏\n棋赛，我和陈晓燕负责\n')
  const rows = () =>
    typedPlanOf(page.reopened().editor.state)?.plan.monthly.map(({ owners, amount }) => [
      owners,
      amount?.value,
    ])
  await expect.poll(rows).toEqual([
    [['李敏'], 2000],
    [[], undefined],
    [['王芳', '陈晓燕'], undefined],
  ])
  stop()
})

test('[R21] a typed paragraph that she makes a task has its owner and its cost, until she undoes that', () => {
  const page = new HeadlessEditor()
  const stop = watchLeftLines(page.editor, () => ({ people: ['王芳', '李敏'] }))
  page.type('一、指导思想\n修黑板，李敏，850\n')
  const rows = () => textOf(page).plan.monthly.map(({ owners, amount }) => [owners, amount?.value])
  expect(rows()).toEqual([])
  answerLine(page, '修黑板', 'monthlyItem')
  stop()
  expect(rows()).toEqual([[['李敏'], 850]])
  page.editor.commands.undo()
  expect(textOf(page).blocks.map(({ row }) => row)).not.toContain('chosenTask')
  expect(rows()).toEqual([])
})

function read(page: HeadlessEditor) {
  const typed = typedPlanOf(page.reopened().editor.state)
  if (!typed) throw new Error('The reader has not loaded')
  const { goals, monthly, budget } = typed.plan
  const offers = typed.text.blocks.flatMap((block) => rowOffers(typed, block))
  return {
    rows: [...goals, ...monthly].map(({ quote }) => quote),
    offers,
    sums: budget?.leftOut.filter(({ isDecided }) => !isDecided).length ?? 0,
  }
}

const PROSE = '每人发150元蛋糕券，本学期约26人过生日。'

test('[R21] a typed paragraph only offers its row, until she accepts or declines it', () => {
  for (const type of ['kind', 'plain'] as const) {
    const page = new HeadlessEditor()
    page.type(`一、主要措施\n今年力争发展会员20名，各分会要多想办法。\n`)
    const { rows, offers } = read(page)
    expect([rows, offers.map(({ quote }) => quote)]).toEqual([[], [expect.stringContaining('20名')]])
    expect(reviewText(page.doc, '2027-01-08').offeredRows).toHaveLength(1)
    for (const offer of offers)
      runOperations(page.editor, [{ type, kind: 'goal', of: { block: offer.block, ...quoteSpan(offer) } }])
    expect(read(page)).toMatchObject({
      rows: type === 'kind' ? [expect.stringContaining('20名')] : [],
      offers: [],
    })
  }
})

test('[R21] a sum in a typed paragraph is not asked about, unless it looks like a cost', () => {
  const page = new HeadlessEditor()
  page.type(`一、主要措施\n${PROSE}\n`)
  expect(read(page)).toMatchObject({ rows: [], sums: 0 })
})

test('[R21] a typed sum that she called a cost stays one when its line grows into a sentence', () => {
  const page = new HeadlessEditor()
  page.type('一、指导思想\n水壶：429元。\n')
  answerSum(page, 429, 'cost')
  page.selectAfter('429元。')
  page.type('旧的已经坏了，不能再用。')
  page.leave()
  expect(roleOf(textOf(page), 429)).toBe('cost')
})

test.for([
  ['多想办法，今年新建兴趣小组3个，让大家都有去处。', '今年新建兴趣小组3个', '3个', '4支'],
  ['We meet often. We train 4 stewards, as Jo asked.', 'We train 4 stewards', 'stewards', 'new helpers'],
] as const)(
  '[R19] words that she made a task stay one when she retypes their end: %s',
  ([line, words, old, now]) => {
    for (const isSelected of [true, false]) {
      const page = new HeadlessEditor(`2027年工作计划\n一、主要措施\n${line}`)
      answerLine(page, words, 'monthlyItem', true)
      if (isSelected) retype(page, old, now)
      else {
        page.selectAfter(old)
        page.press(...Array.from(old, () => 'Backspace'))
        page.type(now)
      }
      page.leave()
      const { goals, monthly } = textOf(page).plan
      expect([goals, monthly.map(({ quote }) => quote)]).toEqual([[], [words.replace(old, now)]])
    }
  },
)

test('[R21] imported prose keeps its rows when it is split, and pasted prose has them too', () => {
  const prose = '各分会4月组织健步走。工会7月开展高温慰问。'
  const page = new HeadlessEditor(`2027年工作计划\n一、主要措施\n${prose}`)
  const { rows } = read(page)
  expect(rows).toHaveLength(2)
  page.selectAfter('健步走。')
  page.press('Enter')
  page.selectAfter('高温慰问。')
  page.press('Enter')
  page.paste('各分会10月举办棋赛。')
  page.leave()
  expect(read(page).rows).toEqual([...rows, expect.stringContaining('棋赛')])
})

test('[R21] an older task is decided when she edits it, in the same undo step, and no other is', async () => {
  const page = new HeadlessEditor('2027年工作计划\n7月\n送清凉 2600\n看电影 900')
  const stop = watchLeftLines(page.editor, () => ({ people: [] }))
  const amounts = () =>
    typedPlanOf(page.reopened().editor.state)?.plan.monthly.map(({ amount }) => amount?.value)
  page.selectAfter('送清凉')
  page.type('饮料')
  await expect.poll(amounts).toEqual([2600, undefined])
  stop()
  page.editor.commands.undo()
  expect([page.lines().includes('送清凉 2600'), amounts()]).toEqual([true, [undefined, undefined]])
})

test.each([
  ['5月\n· 划船\n  租船在东门\n· 野餐\n', ['划船', '野餐']],
  ['5月\n1、划船\n\u3000\u3000租船在东门\n2、野餐\n', [expect.stringMatching(/^划船/u), '野餐']],
  ['May\n- Boat trip\n   meet at the pier\n- Picnic\n', ['Boat trip', 'Picnic']],
])('a line that she indents below a listed task is its note, as in an import: %j', (text, rows) => {
  const page = new HeadlessEditor()
  page.type(text)
  expect(read(page).rows).toEqual(rows)
})

test('a space that she types after a supplied bullet is kept once, however often the line is read', () => {
  const page = new HeadlessEditor()
  page.type('5月\n· 划船\n 野餐\n放风筝\n拔河\n')
  expect(read(page).rows).toEqual(['划船', '野餐', '放风筝', '拔河'])
  expect(page.listing().join()).not.toMatch(/ {3}/u)
})
