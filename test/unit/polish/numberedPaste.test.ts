import { describe, expect, test } from 'vitest'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { createNode, isImage, type Node, ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { PolishedPlan } from '../../harness/polish.ts'

const [CARE, ROOM, GAMES] = [
  '走访慰问困难职工，为全体会员办理互助保险。',
  '建好职工书屋，添置图书和桌椅。',
  '举办教职工拔河比赛，组织秋季登山，大家踊跃参加。',
]
const CAPTION = '教职工拔河比赛'
const PHOTO = createNode('image', { id: 'photo', file: 'a'.repeat(64), width: 4, height: 3 })
const paragraph = (text: string, id: string, attrs = {}): Node =>
  nodeWithText(createNode('paragraph', { id, ...attrs }), text)

/** A summary whose second section has these paragraphs, and then a photo with its caption. */
function summary(paragraphs: string[]): PolishedPlan {
  const plan = new PolishedPlan(
    '工会工作总结\n一、思想引领\n坚持每月学习。\n二、服务职工\n三、存在不足\n宣传不够。',
  )
  const tree = readTree(plan.doc)
  const section = [
    ...paragraphs.map((text, index) => paragraph(text, `p${index}`)),
    PHOTO,
    paragraph(CAPTION, 'caption', { textAlign: 'center' }),
  ]
  writeTree(plan.doc, { ...tree, body: tree.body.toSpliced(4, 0, ...section) })
  return plan
}

function acceptedSection(plan: PolishedPlan, pasted: string[]): string[] {
  expect(plan.paste(['二、服务职工', ...pasted].join('\n\n'))).not.toBeNull()
  plan.acceptUnflagged()
  return readTree(plan.doc)
    .body.slice(4, -2)
    .map((node) => (isImage(node) ? 'photo' : ownText(node)))
}

describe.each([
  ['one paragraph', [CARE + ROOM + GAMES]],
  ['two paragraphs', [CARE + ROOM, GAMES]],
  ['three paragraphs', [CARE, ROOM, GAMES]],
  ['paragraphs with other numbers', [`（1）${CARE}`, `（2）${ROOM}`, `（3）${GAMES}`]],
])('accepting all of a revision of %s above a photo', (_, paragraphs) => {
  test.each([
    ['（一）', '（二）', '（三）'],
    ['1. ', '2. ', '3. '],
  ])('gives the pasted text, numbered from %s, and keeps the caption', (first, second, third) => {
    const pasted = [
      `**${first}保障。** ${CARE}`,
      `**${second}阵地。** ${ROOM}`,
      `**${third}活动。** ${GAMES}`,
    ]
    const plain = pasted.map((line) => line.replaceAll('**', ''))
    expect(acceptedSection(summary(paragraphs), pasted)).toEqual([...plain, 'photo', CAPTION])
  })
})

test('a caption that comes back reworded stays below its photo', () => {
  const section = acceptedSection(summary([CARE, GAMES]), [CARE, GAMES, `${CAPTION}现场`])
  expect(section).toEqual([CARE, GAMES, 'photo', `${CAPTION}现场`])
})
