import { describe, expect, test } from 'vitest'
import { anchorResolver } from '#shared/text/anchorResolver.ts'
import { anchorOnSection, isLineEdited } from '#shared/text/anchors.ts'
import { type Anchor, MAX_OTHERS } from '#shared/text/anchorSchema.ts'
import { anchorOnMonth, monthWith } from '#shared/text/monthSections.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { withDigest } from '#shared/text/sectionText.ts'
import { elementOf } from '#shared/text/toDoc.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { undoManagerOf } from '../../../client/editor/yjs/binding.ts'
import { commentedWords, commentOn, placeOn, yDocOf } from '../../harness/commentsOn.ts'
import { testId } from '../../harness/ids.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import { asReleased, docWith } from './text.ts'

const planWith = (march: readonly string[], july: readonly string[]): HeadlessEditor =>
  new HeadlessEditor(['工会工作计划', '一、月度安排', '三月份', ...march, '七月份', ...july].join('\n'))

const cellOf = (text: string): NodeJson => ({
  type: 'tableCell',
  attrs: { id: testId() },
  content: [{ type: 'paragraph', content: [{ type: 'text', text }] }],
})

function tableOf(...rows: string[][]): HeadlessEditor {
  const doc = docWith('工作计划')
  const content = rows.map((row) => ({ type: 'tableRow', content: row.map(cellOf) }))
  doc.getXmlFragment('body').push([elementOf({ type: 'table', content })])
  return new HeadlessEditor(doc)
}

/** The marked words in brackets, within their first line; null if they are gone. A reloaded page must agree. */
function marked(page: HeadlessEditor, anchor: Anchor): string | null {
  const found = commentedWords(page, anchor)
  const reloaded = fork(1, yDocOf(page))
  expect(anchorResolver(reloaded, passagesOfDoc(reloaded))(anchor)).toEqual(placeOn(page, anchor))
  return found && `${found.line} [${found.words}]${found.changed ? ' changed' : ''}`
}

/** Selects from the line with these words up to the start of the `count`th line after it. */
function selectLines(page: HeadlessEditor, words: string, count = 1): void {
  page.selectAfter(words)
  const { doc, selection } = page.editor.state
  const to = selection.$from.posAtIndex(selection.$from.index(0) + count, 0) + 1
  page.editor.commands.setTextSelection({ from: selection.$from.start(), to: Math.min(to, doc.content.size) })
}

const endStep = ({ editor }: HeadlessEditor): void => undoManagerOf(editor.state)?.stopCapturing()

describe('[J7] a comment never moves to equal words that were already there', () => {
  test.each([
    ['走访困难职工。', '走访困难职工。', '走访困难职工'],
    ['走访困难职工。', '走访困难职工。', '走访困难职工。'],
    ['走访困难职工，高敏负责。', '走访困难职工，孙涛负责。', '走访困难职工'],
    ['义务植树，经费2000元。', '游泳比赛，经费2000元。', '2000元'],
    ['Visit members who are ill.', 'Visit members who are ill.', 'Visit members who are ill'],
  ])('%s is deleted, and %s stays, moves and is pasted', (march, july, quote) => {
    const page = planWith([march, '读书会。'], ['高温慰问。', july, '安全检查。'])
    const colleague = page.colleague()
    const anchor = commentOn(page, quote)
    selectLines(page, march)
    page.cut()
    expect([marked(page, anchor), marked(colleague, anchor)]).toEqual([null, null])
    page.editor.commands.undo()
    expect(marked(colleague, anchor)).toBe(`${march} [${quote}]`)
    page.editor.commands.redo()
    page.selectAfter(july)
    page.press('Alt+ArrowUp')
    expect(marked(page, anchor)).toBeNull()
    selectLines(page, july)
    const slice = page.cut()
    page.selectAfter('', '读书会')
    page.press('Home')
    page.paste(slice)
    expect(page.lines()).toContain(july)
    expect(marked(page, anchor)).toBeNull()
  })

  test('in its own line', () => {
    const page = planWith(['慰问职工，慰问家属。'], ['高温慰问。'])
    const anchor = commentOn(page, '慰问')
    page.selectAfter('', '慰问职工，')
    page.cut()
    expect(marked(page, anchor)).toBeNull()
  })

  test('in more lines than its anchor lists', () => {
    const page = planWith(
      Array.from({ length: MAX_OTHERS + 3 }, () => '召开工会委员会例会。'),
      ['高温慰问。'],
    )
    const anchor = commentOn(page, '召开工会委员会例会')
    page.selectAfter('例会')
    page.press('Alt+ArrowDown')
    expect(commentedWords(page, anchor)?.block).toBe(anchor.block)
    page.editor.commands.deleteNode('monthlyItem')
    expect(marked(page, anchor)).toBeNull()
  })

  test('in another heading', () => {
    const page = new HeadlessEditor(
      '总结\n一、上半年\n（一）存在问题\n经费不足。\n二、下半年\n（一）存在问题\n人手不够。',
    )
    const [anchor] = passagesOfDoc(yDocOf(page))
      .passages.filter(({ text }) => text === '存在问题')
      .map((heading) => withDigest(anchorOnSection(heading), yDocOf(page)))
    selectLines(page, '存在问题', 2)
    page.cut()
    expect(anchor && placeOn(page, anchor)?.kind).toBe('orphan')
  })
})

test.each(['王丽', '2000元', '王丽负责，经费2000元'])(
  '[J7] a deleted comment on %s does not move to a new task',
  (quote) => {
    const page = planWith(['组织春游，王丽负责，经费2000元。', '读书会。'], ['高温慰问。'])
    const anchor = commentOn(page, quote)
    page.selectAfter('高温慰问。')
    page.type('', '游泳比赛，王丽负责，经费2000元。')
    selectLines(page, '组织春游')
    page.cut()
    expect(marked(page, anchor)).toBeNull()
  },
)

const open = () =>
  planWith(
    ['义务植树。', '走访困难职工，高敏负责。', '读书会。', '跳绳。'],
    ['走访困难职工，孙涛负责。', '高温慰问。'],
  )

describe('[J7] a comment follows what is cut and pasted into another month', () => {
  test.each([
    ['走访困难职工', 1],
    ['高敏', 1],
    ['读书会', 2],
  ])('%s, in %i lines', (quote, count) => {
    const page = open()
    const anchor = commentOn(page, quote)
    const before = marked(page, anchor)
    selectLines(page, '走访困难职工', count)
    const slice = page.cut()
    expect(marked(page, anchor)).toBeNull()
    page.selectAfter('高温慰问')
    page.press('Home')
    page.paste(slice)
    expect(marked(page, anchor)).toBe(before)
    expect(monthWith(yDocOf(page), commentedWords(page, anchor)?.block)?.months).toEqual([7])
    page.editor.commands.undo()
    page.editor.commands.undo()
    expect(marked(page, anchor)).toBe(before)
    expect(commentedWords(page, anchor)?.block).toBe(anchor.block)
    page.editor.commands.redo()
    page.editor.commands.redo()
    expect(marked(page, anchor)).toBe(before)
  })

  test.each(['走访困难职工', '高敏', '读书会'])('only the words %s', (quote) => {
    const page = open()
    const anchor = commentOn(page, quote)
    page.selectAfter('', quote)
    const slice = page.cut()
    page.selectAfter('高温慰问')
    page.type('，')
    page.paste(slice)
    expect(marked(page, anchor)).toBe(`高温慰问，${quote}。 [${quote}]`)
  })

  test('while a colleague edits that line offline', () => {
    const page = open()
    const anchor = commentOn(page, '走访困难职工')
    const base = fork(1, yDocOf(page))
    const away = new HeadlessEditor(fork(2, base))
    away.selectAfter('高敏负责')
    away.type('，经费500元')
    page.selectAfter('高敏')
    page.press('Alt+ArrowDown')
    const merged = new HeadlessEditor(threeWay(base, yDocOf(away), yDocOf(page)).doc)
    expect(marked(merged, anchor)).toBe('走访困难职工，高敏负责，经费500元。 [走访困难职工]')
  })
})

/** A colleague comments on the line that she has not ended yet. */
function ended(line: string, quote: string): { page: HeadlessEditor; anchor: Anchor } {
  const page = new HeadlessEditor()
  page.type('工会工作计划', '一、月度安排', line)
  const anchor = commentOn(page.colleague(), quote)
  page.type('', '')
  return { page, anchor }
}

describe('[J7] a comment survives its line’s becoming a heading or an item', () => {
  test.each([
    ['3月：举办健康讲座。', '3月：举办健康讲座。', '举办健康讲座。 [举办健康讲座。]'],
    ['3月：举办健康讲座。', '3月：举办', '举办健康讲座。 [举办]'],
    ['3月：1、植树。', '植树', '植树。 [植树]'],
    ['May: Quiz night', 'May: Quiz night', 'Quiz night [Quiz night]'],
    ['二、经费预算', '二、经费预算', '经费预算 [经费预算]'],
    ['二、经费预算', '二、', '经费预算 [经费预算]'],
  ])('%s, on %s', (line, quote, expected) => {
    const { page, anchor } = ended(line, quote)
    expect(marked(page, anchor)).toBe(expected)
  })

  test('one of an earlier release', () => {
    const { page, anchor } = ended('3月：举办健康讲座。', '3月：举办健康讲座。')
    expect(commentedWords(page, asReleased(anchor))?.words).toBe('举办健康讲座。')
  })

  test('and an edit of its words after that', () => {
    const { page, anchor } = ended('3月：举办健康讲座。', '3月：举办健康讲座。')
    page.selectAfter('举办')
    page.type('女职工')
    expect(marked(page, anchor)).toBe('举办女职工健康讲座。 [举办女职工健康讲座。] changed')
  })

  test.each([
    ['三月份', '三月份'],
    ['3月：举办健康讲座。', '3月'],
  ])('one on nothing but the month of %s goes to that month', (line, quote) => {
    const { page, anchor } = ended(line, quote)
    page.type('义务植树。', '')
    const place = placeOn(page, anchor)
    expect(place?.kind === 'month' && monthWith(yDocOf(page), place.block)?.months).toEqual([3])
  })

  test('and the way back, when the month’s heading is a line again', () => {
    const page = planWith(['义务植树。'], ['高温慰问。'])
    const anchor = commentOn(page, '高温慰问')
    const month = monthWith(yDocOf(page), anchor.block)
    page.selectAfter('高温慰问。')
    const { editor } = page
    const { $from } = editor.state.selection
    const line = (id: string, text: string) =>
      editor.schema.node('paragraph', { id }, editor.schema.text(text))
    const lines = [line('new', '七月份'), line(anchor.block, '1、高温慰问。')]
    editor.view.dispatch(editor.state.tr.replaceWith($from.before(), $from.after(), lines))
    expect(marked(page, anchor)).toBe('1、高温慰问。 [高温慰问]')
    expect(month && placeOn(page, anchorOnMonth(month))).toMatchObject({ kind: 'section', block: 'new' })
  })
})

describe('[J7] Enter inside commented words keeps both halves marked', () => {
  test.each([
    ['an item', '一、月度安排\n三月份\n1、跳绳比赛和读书会。\n2、植树。'],
    ['a numbered paragraph', '一、总体要求\n坚持以职工为本。\n（1）跳绳比赛和读书会。\n（2）植树。'],
    ['a paragraph', '一、总体要求\n今年办好跳绳比赛和读书会。\n跳绳比赛和读书会都要报名。'],
  ])('in %s, also when she types between them', (_, text) => {
    const page = new HeadlessEditor(`工会工作计划\n${text}`)
    const anchor = commentOn(page, '跳绳比赛和读书会')
    page.selectAfter('跳绳比赛')
    page.press('Enter')
    expect(marked(page, anchor)).toMatch(/\[跳绳比赛\n(（2）)?和读书会\]$/u)
    endStep(page)
    page.type('拔河')
    page.selectAfter('跳绳比赛')
    page.type('。')
    expect(marked(page, anchor)).toMatch(/\[跳绳比赛。\n(（2）)?拔河和读书会\] changed$/u)
  })

  test('but the next line is not taken for a deleted half', () => {
    const page = planWith(['组织春游，经费2000元。', '读书会，经费2000元。'], ['高温慰问。'])
    const anchor = commentOn(page, '组织春游，经费2000元。')
    page.selectAfter('组织春游', '，经费2000元。')
    page.cut()
    expect(marked(page, anchor)).toBe('组织春游 [组织春游] changed')
  })
})

function isEdited(page: HeadlessEditor, anchor: Anchor): boolean {
  const place = placeOn(page, anchor)
  if (place?.kind !== 'range') throw new Error('the words are gone')
  return isLineEdited(passagesOfDoc(yDocOf(page)), place, anchor)
}

describe('[J7] any edit of a commented line counts as a change', () => {
  const FAR = '由办公室统一采购，各分会在放假前一周领取并登记造册，再报工会备案存档'

  test.each([
    ['beside the words', '发放春节慰问品，共86人。', (anchor: Anchor) => anchor],
    ['far from them', `发放春节慰问品，${FAR}，共86人。`, (anchor: Anchor) => anchor],
    ['for a comment of an earlier release', '发放春节慰问品，共86人。', asReleased],
  ])('%s, but no edit of another line, and no move', (_, line, stored) => {
    const page = planWith([line, '读书会。'], ['高温慰问。'])
    const anchor = stored(commentOn(page, '发放春节慰问品'))
    page.selectAfter('读书会')
    page.type('两场')
    page.press('Alt+ArrowUp')
    expect(isEdited(page, anchor)).toBe(false)
    page.selectAfter('共', '86')
    page.type('90')
    expect(isEdited(page, anchor)).toBe(true)
  })

  test('a new month does, and becoming an item does not', () => {
    const page = planWith(['义务植树。'], ['高温慰问。'])
    const anchor = commentOn(page, '植树')
    page.selectAfter('植树')
    page.editor.commands.updateAttributes('monthlyItem', { months: '4' })
    expect(isEdited(page, anchor)).toBe(true)
    const typed = new HeadlessEditor()
    typed.type('工会工作计划', '3月：举办健康讲座。')
    const early = commentOn(typed, '健康讲座')
    typed.press('Enter')
    expect(isEdited(typed, early)).toBe(false)
  })

  test('in a table, the line is the row', () => {
    const page = tableOf(['发放慰问品', '86'], ['体检', '70'])
    const anchor = commentOn(page, '发放慰问品')
    page.selectAfter('', '70')
    page.type('75')
    expect(isEdited(page, anchor)).toBe(false)
    page.selectAfter('', '86')
    page.type('90')
    expect(isEdited(page, anchor)).toBe(true)
  })
})

test('[J7] a comment on a name in a deleted row does not move to that name in a new row', () => {
  const page = tableOf(['春游', '王丽'], ['体检', '待定'])
  const anchor = commentOn(page, '王丽')
  page.selectAfter('', '待定')
  page.type('王丽')
  page.selectAfter('春游')
  page.editor.commands.deleteRow()
  expect(page.lines()).toContain('体检王丽')
  expect(marked(page, anchor)).toBeNull()
})

test('[J7] a comment follows a cut and paste, although a colleague types meanwhile and looks later', () => {
  const page = planWith(['植树，王丽带队。', '读书会，由'], ['高温慰问。'])
  const colleague = page.colleague()
  const anchor = commentOn(page, '王丽')
  const bothLook = () => [page, colleague].map((one) => commentedWords(one, anchor)?.line)
  bothLook()
  colleague.selectAfter('高温慰问。')
  colleague.type('发')
  page.selectAfter('', '王丽')
  const slice = page.cut()
  bothLook()
  colleague.type('饮料')
  page.selectAfter('读书会，由')
  page.paste(slice)
  expect([bothLook(), bothLook()].flat()).toEqual(Array(4).fill('读书会，由王丽'))
})
