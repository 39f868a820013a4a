import { describe, expect, test } from 'vitest'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { sectionSums } from '#shared/writing/costs/sectionSums.ts'
import { difference } from '#shared/plan/compare/difference.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyToPlan } from '#shared/writing/merge/applyToPlan.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { writeRequests } from '#shared/writing/requests/request.ts'
import { textOffsets } from '#shared/reading/reader/sourceOffsets.ts'
import {
  answerLine,
  answerSum,
  apart,
  kindsOf,
  operate,
  retype,
  roleOf,
  rowsWith,
  sumWith,
  textOf,
} from '../../harness/answers.ts'
import { testId } from '../../harness/ids.ts'
import { applyToEditor } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const PLAN = [
  '2027年工会工作计划',
  '一、每月安排',
  '3月',
  '1.组织登山。',
  '2.穿好运动鞋。',
  '二、其他',
  '场地费：210元',
  '茶水费：90元',
  '把阅览室收拾出来。',
  '感谢大家。',
]
const open = (...more: string[]) => new HeadlessEditor([...PLAN, ...more].join('\n'))
const role = (page: HeadlessEditor, figure: number) => roleOf(textOf(page), figure)
const kinds = (page: HeadlessEditor, words: string) => kindsOf(textOf(page), words)
const total = (page: HeadlessEditor) => totalBudget(textOf(page).plan).sums[0]?.total.value ?? 0

function counted() {
  const page = open()
  answerSum(page, 210, 'cost')
  return page
}

describe('R19 the answer to a sum', () => {
  test('holds when its figure and then its name are retyped, and reaches no other line', () => {
    const page = counted()
    retype(page, '210', '235')
    retype(page, '场地费', '租礼堂')
    expect([role(page, 235), role(page, 90), total(page)]).toEqual(['cost', 'asked: unclear', 235])
  })

  test('is the latest one, when the words return to those of an earlier answer', () => {
    const page = counted()
    retype(page, '210', '235')
    answerSum(page, 235, 'leftOut')
    retype(page, '235', '210')
    expect(role(page, 210)).toBe('leftOut')
  })

  test.each([
    ['场地费：', '赞助收入：', 'now-income'],
    ['场地费：', '场地费每人', 'rate'],
  ])('is asked again if %s becomes %s, and then holds', (old, words, reason) => {
    const page = counted()
    retype(page, old, words)
    expect([role(page, 210), total(page)]).toEqual([`asked: ${reason}`, 0])
    answerSum(page, 210, 'cost')
    retype(page, '210', '300')
    expect(total(page)).toBe(300)
  })

  test('follows its name or its figure among several, and is asked again if both change', () => {
    const page = open('横幅120元，胶带15元')
    answerSum(page, 120, 'cost')
    retype(page, '120', '130')
    expect([role(page, 130), role(page, 15)]).toEqual(['cost', 'asked: unclear'])
    retype(page, '横幅', '海报')
    expect([role(page, 130), role(page, 15)]).toEqual(['asked: reworded', 'asked: unclear'])
  })

  test('goes with a cut and paste, leaves nothing in the old line, and comes back with undo', () => {
    const page = counted()
    page.selectAfter('', '场地费：210元')
    const words = page.cut()
    page.type('报名费：40元')
    page.selectAfter('感谢大家。')
    page.press('Enter')
    page.paste(words)
    expect([role(page, 210), role(page, 40)]).toEqual(['cost', 'asked: unclear'])
    const later = page.reopened()
    retype(later, '场地费：210', '租礼堂：260')
    expect(role(later, 260)).toBe('cost')
    while (page.lines().includes('报名费：40元')) page.editor.commands.undo()
    retype(page, '210', '235')
    expect(role(page, 235)).toBe('cost')
  })

  test('holds through a merge with a colleague who rewords it offline', () => {
    const page = open()
    expect(
      apart(
        page,
        (own) => retype(own, '场地费：210', '场地租金：235'),
        () => answerSum(page, 210, 'cost'),
      ),
    ).toEqual([])
    retype(page, '235', '240')
    expect(role(page, 240)).toBe('cost')
  })

  test.each([
    ['ours', 'leftOut'],
    ['theirs', 'cost'],
  ] as const)('that is chosen in a conflict holds: %s', (side, wanted) => {
    const page = open()
    const conflicts = apart(
      page,
      (own) => answerSum(own, 210, 'leftOut'),
      () => answerSum(page, 210, 'cost'),
    )
    expect(conflicts).toHaveLength(1)
    for (const conflict of conflicts) applyChoice(page.doc, conflict, side)
    retype(page, '210', '235')
    expect(role(page, 235)).toBe(wanted)
  })

  test.each([
    ['a deleted line', (page: HeadlessEditor) => page.editor.commands.deleteNode('paragraph')],
    ['an older figure', (page: HeadlessEditor) => page.type('租礼堂：300元')],
  ])('holds when %s is restored', (_name, edit) => {
    const page = counted()
    retype(page, '210', '235')
    const earlier = page.reopened().doc
    page.selectAfter('', '场地费：235元')
    edit(page)
    const tree = readTree(page.doc)
    const changes = difference(blocksOfDoc(earlier).blocks, blocksOfDoc(page.doc).blocks)
    const restored = applyToPlan(restoringChanges(readTree(earlier).body, tree.body, changes), tree)
    if ('tree' in restored) writeTree(page.doc, restored.tree)
    expect(role(page, 235)).toBe('cost')
  })

  test('of a program holds too', () => {
    const page = counted()
    const text = textOf(page)
    const { block, start } = sumWith(text, 210).sum
    const sum = { block, start: start + (textOffsets(text.front, text.blocks).get(block)?.text ?? 0) }
    const written = writeRequests(text, [{ type: 'sum', sum, as: 'leftOut' }], testId)
    if ('change' in written) applyToEditor(page.editor, written.change)
    expect(role(page, 210)).toBe('leftOut')
    retype(page, '210', '235')
    expect(role(page, 235)).toBe('leftOut')
  })
})

describe('R19 a total that she entered', () => {
  test.each([
    ['6月组织体检，每人300元，共86人。', '86', '90', '25800元', 25800],
    ['In June we hire a coach at £12 per person for 40 people.', '12', '14', '£480', 480],
  ])('is asked about when a figure changes in %s', (line, old, figure, budget, value) => {
    const page = new HeadlessEditor(`2027\n${line}`)
    const entry = {
      block: textOf(page).plan.monthly[0]?.block ?? testId(),
      kind: 'monthlyItem',
      index: 0,
    } as const
    operate(page, () => ({ type: 'set', entry, changes: { budget }, keepsSentence: true }))
    retype(page, line.includes('6月') ? '6月' : 'June', line.includes('6月') ? '7月' : 'July')
    expect(total(page)).toBe(value)
    retype(page, old, figure)
    expect([role(page, value), total(page)]).toEqual(['asked: outdated-total', 0])
    operate(page, () => ({ type: 'set', entry, changes: { owners: 'Ann' } }))
    expect(total(page)).toBe(0)
    answerSum(page, value, 'cost')
    expect(total(page)).toBe(value)
  })

  test('does not depend on a rate in another sentence', () => {
    const page = new HeadlessEditor('2027\n5月举办棋赛；6月组织体检，每人300元，共86人。')
    const block = textOf(page).plan.monthly[0]?.block ?? testId()
    operate(page, () => ({
      type: 'set',
      entry: { block, kind: 'monthlyItem', index: 0 },
      changes: { budget: '800元' },
    }))
    retype(page, '86', '90')
    expect(role(page, 800)).toBe('entry')
  })

  test('for a cost holds once it is again the rate times the count', () => {
    const page = open('矿泉水每箱30元，发给10个班')
    operate(page, (text) => ({ type: 'sum', sum: sumWith(text, 30).sum, as: 'cost', total: '300元' }))
    retype(page, '10个', '12个')
    expect(role(page, 300)).toBe('asked: outdated-total')
    retype(page, '300', '360')
    expect(total(page)).toBe(360)
  })
})

describe('R19 the answer to a line', () => {
  test.each(['goal', 'monthlyItem'] as const)(
    '%s holds when all of it is retyped, and takes in new words',
    (kind) => {
      const page = open()
      answerLine(page, '阅览室', kind)
      retype(page, '把阅览室收拾出来。', '布置母婴室')
      page.type('和茶水间')
      expect(kinds(page, '布置母婴室和茶水间')).toEqual([kind])
      page.type('', '以上请周知')
      expect(kinds(page, '周知')).toEqual([])
    },
  )

  test('plain text holds when it is reworded, and its new sum is listed', () => {
    const page = open()
    const block = rowsWith(textOf(page), '运动鞋')[0]?.block ?? testId()
    operate(page, () => ({ type: 'drop', entry: { block, kind: 'monthlyItem', index: 0 } }))
    retype(page, '穿好运动鞋。', '自备午餐，经费50元。')
    expect([kinds(page, '午餐'), role(page, 50), total(page)]).toEqual([[], 'asked: in-plain-text', 0])
    answerLine(page, '午餐', 'monthlyItem')
    retype(page, '午餐', '晚餐')
    expect([kinds(page, '晚餐'), total(page)]).toEqual([['monthlyItem'], 50])
  })

  test('an owner whom the line names goes with it, also as plain text', () => {
    const page = open('9月请孙丽讲一堂插花课。')
    const block = rowsWith(textOf(page), '插花')[0]?.block ?? testId()
    operate(page, () => ({
      type: 'set',
      entry: { block, kind: 'monthlyItem', index: 0 },
      changes: { owners: '孙丽' },
    }))
    page.selectAfter('', '9月请孙丽讲一堂插花课。')
    page.cut()
    page.selectAfter('茶水费：90元')
    page.press('Enter')
    page.paste('9月请孙丽讲一堂插花课。')
    expect(rowsWith(textOf(page), '插花').map(({ owners }) => owners)).toEqual([['孙丽']])
  })

  test('does not take in a sentence that a colleague has added meanwhile', () => {
    const page = open()
    apart(
      page,
      (own) => retype(own, '收拾出来。', '收拾出来。9月举办棋赛。'),
      () => answerLine(page, '阅览室', 'goal'),
    )
    expect([kinds(page, '阅览室'), kinds(page, '棋赛')]).toEqual([['goal'], ['monthlyItem']])
  })

  test('does not take in a line that is joined to it', () => {
    const page = open('9月举办棋赛。')
    answerLine(page, '感谢大家', 'plain')
    page.selectAfter('感谢大家。')
    page.editor.commands.joinForward()
    expect([page.lines().at(-1), kinds(page, '棋赛')]).toEqual(['感谢大家。9月举办棋赛。', ['monthlyItem']])
  })

  test('for one row of several follows it, and the row is asked about if it cannot be recognised', () => {
    const page = open('9月举办棋赛。10月举办歌会。')
    answerLine(page, '9月举办棋赛', 'plain', true)
    retype(page, '歌会', '舞会')
    retype(page, '棋赛', '象棋赛')
    expect([kinds(page, '棋赛'), kinds(page, '舞会')]).toEqual([[], ['monthlyItem']])
    retype(page, '9月举办象棋赛', '8月组织游泳')
    expect(
      [...rowsWith(textOf(page), '游泳'), ...rowsWith(textOf(page), '舞会')].map(
        ({ doubt }) => doubt?.reason,
      ),
    ).toEqual(['reworded', undefined])
  })

  test.each([
    ['发展新会员不少于15人，体检率达到95%。', '体检率达到95%', '新会员', ['95', '98', '15', '20']],
    ['体检率达到100%，入会率达到100%。', '体检率达到100%', '入会率', ['100', '90', '100', '90']],
    ['新建三个书屋，发展会员20人。', '新建三个书屋', '会员20', ['三个', '五个']],
  ])('for one goal of %s holds when the figures are retyped', (line, dropped, other, edits) => {
    const page = open(line)
    answerLine(page, dropped, 'plain', true)
    for (let at = 0; at < edits.length; at += 2) {
      retype(page, edits[at] ?? '', edits[at + 1] ?? '')
      const goals = textOf(page).plan.goals.map(({ quote, doubt }) => [quote, doubt?.reason])
      expect(goals).toEqual([[expect.stringContaining(other), undefined]])
    }
  })
})

describe('R19 the answer to a section', () => {
  test.each([
    [
      [
        'Club plan 2027',
        'Calendar',
        'March',
        '- Repair the boats',
        '- Paint the shed',
        'Money',
        'We hope for £900 from subs and have £300 put by.',
        'We have £75.',
        'Moorings: £420',
        'Varnish £80',
      ],
      'Rope: £25',
      'We owe Sam £10.',
    ],
    [
      [
        '2027年工会工作计划',
        '一、每月安排',
        '3月：组织登山。',
        '二、花销',
        '会费大概能收900元，账上还有300元。',
        '上级补助：75元',
        '手头还有60元。',
        '场地：420元',
        '油漆80元',
      ],
      '绳子：25元',
      '另有人提议添置一批价值10元的小物件。',
    ],
  ])('ticks lines of a name and a price, and counts later ones: %#', (lines, price, sentence) => {
    const page = new HeadlessEditor(lines.join('\n'))
    const text = textOf(page)
    const { heading = testId(), sums = [] } = sectionSums(text, sumWith(text, 420).sum.block) ?? {}
    const ticked = sums.filter(({ isTicked }) => isTicked).map(({ sum }) => sum)
    expect(ticked.map(({ amount }) => amount.value)).toEqual([420, 80])
    operate(page, () => ({ type: 'sectionSums', heading, counted: ticked }))
    page.selectAfter(lines.at(-1) ?? '')
    page.type('', price, sentence)
    expect([total(page), role(page, 900), role(page, 10)]).toEqual([525, 'leftOut', 'asked: unclear'])
  })
})
