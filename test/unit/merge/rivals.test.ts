/** Two people do the same job in different ways, or one quotes what was replaced. */
import { describe, expect, test } from 'vitest'
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import { at } from '#shared/text/merge/node.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { documentsOf, linesOf } from '../../harness/merge/prose.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import { addBlock, all, edited, merge, outline, planDoc, sequential, setAttribute } from './plan.ts'

/** The merged text and, for each question, the text after choosing ours. Lines are separated by `|`. */
function outcomes(base: string, ours: string, theirs: string): string[] {
  const { doc, conflicts } = threeWay(...documentsOf(base.split('|'), ours.split('|'), theirs.split('|')))
  const chosen = conflicts.map((conflict) => {
    const copy = fork(9, doc)
    applyChoice(copy, conflict, 'ours')
    return copy
  })
  return [doc, ...chosen].map((one) => linesOf(one).join('|'))
}

test.each([
  ['慰问退休职工', '1、慰问退休职工', '（1）慰问退休职工'],
  ['慰问退休职工', '一是慰问退休职工', '1.慰问退休职工'],
  [
    '慰问职工|举办比赛|学习法规',
    '1、慰问职工|2、举办比赛|3、学习法规',
    '（1）慰问职工|（2）举办比赛|（3）学习法规',
  ],
  ['Visit members|Hold a quiz', '- Visit members|- Hold a quiz', 'a) Visit members|b) Hold a quiz'],
  ['走访劳模', '①走访劳模', '第一，走访劳模'],
  ['举办运动会', '举办运动会。', '举办运动会；'],
  ['举办文体活动|开展慰问活动', '举办文体活动。|开展慰问活动。', '举办文体活动；|开展慰问活动；'],
  ['举办运动会', '举办运动会，经费自筹。', '举办运动会，由文体部负责。'],
  ['学习工会法', '学习《工会法》', '学习“工会法”'],
  ['由文体部牵头', '由文体部（王）牵头', '由文体部（组长：李）牵头'],
  ['开展“送温暖”活动', '开展“送温暖，”活动', '开展“送温暖”，活动'],
  ['办好实事。', '办好实事，慰问困难职工。', '办好实事，慰问困难退休职工。'],
  [
    'Plans|Visit members.',
    'Plans|Hold a spring picnic for members, budget $300.|Visit members.',
    'Plans|Organise a spring family picnic for members.|Visit members.',
  ],
])('%s changed to %s and to %s is one question', (base, one, other) => {
  expect(outcomes(base, one, other)).toEqual([other, one])
  expect(outcomes(base, other, one)).toEqual([one, other])
})

test.each([
  ['慰问职工', '1、慰问职工', '继续慰问职工', '1、继续慰问职工'],
  [
    '安排',
    '安排|走访劳模|责任部门：办公室',
    '安排|走访劳模|责任部门：办公室|植树',
    '安排|走访劳模|责任部门：办公室|植树',
  ],
  ['学习工会法', '学习《工会法》', '学习工会法。', '学习《工会法》。'],
  ['由文体部牵头', '由文体部牵头（王）', '由文体部牵头，年内完成。', '由文体部牵头（王），年内完成。'],
  [
    '全年活动经费为3000元，由工会列支。',
    '全年活动经费为5000元，由工会列支。',
    '全年活动经费为5000元，由工会列支。|去年活动经费为3000元，已经用完。',
    '全年活动经费为5000元，由工会列支。|去年活动经费为3000元，已经用完。',
  ],
  [
    '运动会在学校东区体育馆举行。',
    '运动会在操场举行。',
    '运动会在操场举行。|往年都是借用学校东区体育馆，今年那里要装修。',
    '运动会在操场举行。|往年都是借用学校东区体育馆，今年那里要装修。',
  ],
])('%s changed to %s and to %s gives %s', (base, one, other, both) => {
  expect(outcomes(base, one, other)).toEqual([both])
  expect(outcomes(base, other, one)).toEqual([both])
})

test('a new line that quotes the old figure does not get a colleague’s', () => {
  const quote = '|去年经费为3000元。'
  expect(outcomes('全年经费为3000元。', `全年经费为5000元。${quote}`, '全年经费为6000元。')).toEqual([
    `全年经费为6000元。${quote}`,
    `全年经费为5000元。${quote}`,
  ])
})

test('two different new items each keep an equal field below them', () => {
  const fields = '|责任部门：办公室|完成时间：3月'
  expect(outcomes('安排', `安排|植树${fields}`, `安排|走访劳模${fields}`)).toEqual([
    `安排|走访劳模${fields}|植树${fields}`,
  ])
})

test('two different passages stay whole, although they have a paragraph in common', () => {
  const [one, other] = ['|植树|具体安排另行通知|春游', '|体检|具体安排另行通知|疗养']
  expect(outcomes('安排', `安排${one}`, `安排${other}`)).toEqual([`安排${other}${one}`])
})

test('a figure that replaces another is not taken for one that was replaced elsewhere', () => {
  const ours = '讲座经费2000元。|奖品共计3000元。'
  expect(outcomes('讲座经费3000元。|奖品共计500元。', ours, '讲座经费8000元。|奖品共计500元。')).toEqual([
    '讲座经费8000元。|奖品共计3000元。',
    ours,
  ])
})

test('the question about a list shows all of its items', () => {
  const lists = documentsOf(['慰问', '比赛'], ['1、慰问', '2、比赛'], ['①慰问', '②比赛'])
  expect(threeWay(...lists).conflicts).toMatchObject([
    { base: '慰问\n比赛', ours: '1、慰问\n2、比赛', theirs: '①慰问\n②比赛' },
  ])
})

const headed = (text: string) =>
  all(
    addBlock('健步走', text),
    setAttribute(text, 'months', '5'),
    setAttribute(text, 'monthHeading', '5月：'),
  )

describe('new items', () => {
  const [outing, again] = [
    '组织女职工参加三八节踏青活动，预算3000元。',
    '组织女职工参加三八妇女节踏青活动，预算5000元。',
  ]

  test.each(['走访', '女职工讲座'])(
    'that are alike are a question, with the second added behind %s',
    (place) => {
      const { doc, conflicts } = merge(addBlock('走访', outing), addBlock(place, again))
      expect(outline(doc)).toEqual(sequential(addBlock('走访', outing)))
      expect(conflicts).toMatchObject([{ base: '', theirs: outing, ours: again }])
      const [conflict, both] = [at(conflicts, 0), fork(4, doc)]
      expect(applyChoice(both, keepingBoth(conflict) ?? conflict, 'ours')).toBe('applied')
      expect(outline(both)).toEqual(sequential(addBlock('走访', outing), addBlock(outing, again)))
      applyChoice(doc, conflict, 'ours')
      expect(outline(doc)).toEqual(sequential(addBlock('走访', again)))
    },
  )

  test('that are both kept have one month heading', () => {
    const base = edited(planDoc(), 4, setAttribute('健步走', 'monthHeading', '4月：'))
    const { doc, conflicts } = merge(headed(outing), headed(again), base)
    applyChoice(doc, keepingBoth(at(conflicts, 0)) ?? at(conflicts, 0), 'ours')
    expect(outline(doc)).toEqual(outline(edited(base, 2, headed(outing), addBlock(outing, again))))
  })

  test.each([
    [
      'two contests in one month',
      '走访',
      '举办教职工篮球比赛，预算3000元。',
      '走访',
      '举办教职工排球比赛，预算3000元。',
    ],
    ['the same work in two months', '走访', outing, '健步走', again],
    ['the same sentence in two sections', '加强', outing, '分工', outing],
    [
      'the same field under two paragraphs',
      '坚持',
      '责任部门：校工会办公室和各分会',
      '加强',
      '责任部门：校工会办公室和各分会',
    ],
  ])('both stay: %s', (_, first, theirs, second, ours) => {
    const { doc, conflicts } = merge(addBlock(first, theirs), addBlock(second, ours))
    expect(outline(doc)).toEqual(sequential(addBlock(second, ours), addBlock(first, theirs)))
    expect(conflicts).toEqual([])
  })
})
