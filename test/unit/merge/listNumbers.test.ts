/** Lists in merges, suggestions and restores. Each side is numbered as a plain outline says, which is what the editor does. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { difference } from '#shared/plan/compare/difference.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import { at, type Node, withoutSource } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { compareTexts } from '../../../client/features/history/compareTexts.ts'
import { fork, threeWay, writeChanges } from '../../harness/merge/replicas.ts'
import { acceptLate, chooseMine } from '../../harness/rows/product.ts'

const WORDS: Record<string, string> = {
  a: '举办跳绳比赛。',
  b: '开展读书分享。',
  c: '组织义务植树。',
  d: '走访困难职工。',
  e: '安排健康体检。',
  x: '发放防暑用品。',
  y: '评选文明班组。',
  z: '修缮活动场地。',
  A: '举办跳绳比赛，欢迎家属观看。',
  B: '开展读书分享，邀请作家到场。',
  p: '开展读书分享，',
  q: '邀请作家到场。',
  X: '发放防暑用品和饮料。',
}
/** These letters are other wordings of a block. */
const IDS: Record<string, string> = { A: 'a', B: 'b', p: 'b' }

type Look = { kind: 'paragraph' | 'goal' | 'monthlyItem' | 'mixed'; style: string | null }
const node = (type: string, attrs: Node['attrs'], text: string): Node => ({
  type,
  attrs,
  runs: [{ text, marks: '' }],
  children: [],
})

/** `ab7c|de` is two sections or months. A letter is a line, and a digit is the number that the next line was given. */
function bodyOf(outline: string, { kind, style }: Look): Node[] {
  return outline.split('|').flatMap((part, section) => {
    let value = 0
    const lines = [...part.matchAll(/(\d?)(\D)/gu)].map(([, own, letter = ''], index) => {
      value = own ? Number(own) : value + 1
      const [id, text] = [`line-${IDS[letter] ?? letter}`, WORDS[letter] ?? '']
      const number = style?.replace('1', String(value))
      if (kind === 'paragraph' || (kind === 'mixed' && /[bBpqexy]/u.test(letter)))
        return node('paragraph', { id }, number + text)
      const attrs = { id, ...(number && { number }) }
      if (kind !== 'monthlyItem') return node('goal', attrs, text)
      const heading = index === 0 && { monthHeading: `${section + 3}月\n` }
      return node(kind, { ...attrs, months: String(section + 3), ...heading }, text)
    })
    if (kind === 'monthlyItem') return lines
    return [node('heading', { id: `section-${section}` }, at(['队伍建设', '职工服务'], section)), ...lines]
  })
}

function written(doc: Y.Doc, body: Node[]): Y.Doc {
  writeTree(doc, { front: {}, body })
  return doc
}

const blocksOf = (doc: Y.Doc) => blocksOfDoc(doc).blocks

function printed(doc: Y.Doc): string[] {
  const blocks = blocksOf(doc)
  const labels = blockLabels(frontOf(doc), blocks)
  return blocks.map(({ text }, index) => at(labels, index).monthHeading + at(labels, index).number + text)
}

function plansOf(look: Look, outline: string) {
  const base = written(fork(1), bodyOf(outline, look))
  return {
    base,
    side: (client: number, edited: string) => written(fork(client, base), bodyOf(edited, look)),
    text: (wanted: string) => printed(written(fork(9), bodyOf(wanted, look))),
  }
}

const LOOKS: Look[] = [
  { kind: 'paragraph', style: '1、' },
  { kind: 'paragraph', style: '- ' },
  { kind: 'goal', style: '1.' },
  { kind: 'goal', style: null },
  { kind: 'monthlyItem', style: '（1）' },
  { kind: 'monthlyItem', style: '- ' },
  { kind: 'monthlyItem', style: null },
  { kind: 'mixed', style: '1、' },
  { kind: 'mixed', style: '（1）' },
]

describe.each(LOOKS)('[T2] a list of $kind lines in the style $style', (look) => {
  const { base, side, text } = plansOf(look, 'aBc|de')

  const EDITS = [
    ['two insertions', 'axBc|de', 'aBcy|de', 'axBcy|de'],
    ['two insertions at one place', 'aBxc|de', 'aByc|de', 'aBxyc|de'],
    ['two new first lines', 'xaBc|de', 'yaBc|de', 'xyaBc|de'],
    ['a deletion of a line that the other shifted', 'xaBc|de', 'ac|de', 'xac|de'],
    ['a deletion of the first line, and a new one', 'Bc|de', 'yaBc|de', 'yBc|de'],
    ['deletions of the first two lines', 'Bc|de', 'ac|de', 'c|de'],
    ['a move and an insertion', 'caB|de', 'axBc|de', 'caxB|de'],
    ['a move to the other list', 'Bc|dae', 'aBc|yde', 'Bc|ydae'],
    ['a split and a paste', 'apqc|de', 'xzaBc|de', 'xzapqc|de'],
    ['an edit of a line that the other shifted', 'ABc|de', 'yaBc|de', 'yABc|de'],
  ]

  test.each(EDITS)('merges %s', (name, first, second, both) => {
    const { doc, conflicts } = threeWay(base, side(3, second), side(2, first))
    expect([printed(doc), conflicts]).toEqual([text(both), []])
    const swapped = threeWay(base, side(3, first), side(2, second))
    expect(swapped.conflicts).toEqual([])
    expect(printed(swapped.doc)).toEqual(text(name.startsWith('two') ? both.replace('xy', 'yx') : both))
  })

  test('takes one side as it is, if the other changed nothing', () => {
    for (const outline of [...EDITS.map((edit) => at(edit, 1)), 'a7Bc|de', 'ax2Bc|d1e']) {
      const ours = side(3, outline)
      const { body } = readTree(threeWay(base, ours, fork(2, base)).doc)
      expect(body.map(withoutSource)).toEqual(readTree(ours).body.map(withoutSource))
    }
  })

  test('has a line once that both added', () => {
    const { doc, conflicts } = threeWay(base, side(3, 'aBxc|de'), side(2, 'yaBxc|de'))
    expect([printed(doc), conflicts]).toEqual([text('yaBxc|de'), []])
  })

  test.each([
    ['an insertion', 'axBc|de', 'yaxBc|de'],
    ['a new first line', 'aBc|xde', 'yaBc|xde'],
    ['a deletion', 'ac|de', 'yac|de'],
    ['a move', 'aBc|ed', 'yaBc|ed'],
    ['a move to the other list', 'ac|dBe', 'yac|dBe'],
  ])('%s is one suggestion', (_, draft, both) => {
    const doc = side(2, 'yaBc|de')
    expect(acceptLate(base, side(3, draft), doc).map(({ outcome }) => outcome)).toEqual(['applied'])
    expect(printed(doc)).toEqual(text(both))
  })

  test.each(['yac|de', 'yaBc|ed', 'yac|dBe'])('restoring one line of %s renumbers its lists', (later) => {
    const doc = side(2, later)
    const chosen = difference(blocksOf(base), blocksOf(doc)).filter(({ kind }) => kind !== 'same')
    const changes = restoringChanges(readTree(base).body, readTree(doc).body, chosen)
    writeChanges(doc, changes)
    expect([printed(doc), changes.length]).toEqual([text('yaBc|de'), 1])
  })

  test('is consecutive with either choice of a conflict', () => {
    const { doc, conflicts } = threeWay(base, side(3, 'Bc|de'), side(2, 'yABc|de'))
    expect([printed(doc), conflicts.length]).toEqual([text('yABc|de'), 1])
    chooseMine(doc, at(conflicts, 0))
    expect(printed(doc)).toEqual(text('yBc|de'))
  })
})

describe.each(LOOKS.filter(({ style }) => style?.includes('1')))(
  '[T2] $kind lines numbered $style',
  (look) => {
    test.each([
      ['an old skip stays', 'ab7cd', 'xab7cd', 'ab7cyd', 'xab7cyd'],
      ['an old restart stays', 'ab1cd', 'axb1cd', 'ab1d', 'axb1d'],
      ['a new skip stays', 'abcd', 'ab7cd', 'xabcdy', 'xab7cdy'],
      ['a new restart stays', 'abcd', 'ab1cd', 'xabcd', 'xab1cd'],
      ['a skip of each side stays', 'abc|de', 'ab7c|dye', 'xabc|d8e', 'xab7c|dy8e'],
      ['a new list that goes on from the one above counts on', 'abc', 'abc|4x', 'ac', 'ac|3x'],
      ['a corrected repeat counts on', 'ab2cd', 'abcd', 'ab2cdy', 'abcdy'],
      ['a corrected skip counts on', 'ab7cd', 'abcd', 'xab7cd', 'xabcd'],
    ])('%s', (_, outline, first, second, both) => {
      const { base, side, text } = plansOf(look, outline)
      for (const [ours, theirs] of [
        [first, second],
        [second, first],
      ] as const) {
        const { doc, conflicts } = threeWay(base, side(3, ours), side(2, theirs))
        expect([printed(doc), conflicts]).toEqual([text(both), []])
      }
    })
  },
)

test('Keep both numbers the second of two similar lines', () => {
  const { base, side, text } = plansOf({ kind: 'monthlyItem', style: '（1）' }, 'abc')
  const { doc, conflicts } = threeWay(base, side(3, 'abXc'), side(2, 'abxc'))
  for (const conflict of conflicts) chooseMine(doc, keepingBoth(conflict) ?? conflict)
  expect([printed(doc), conflicts.length]).toEqual([text('abxXc'), 1])
})

const goal = (id: string): Node => node('goal', { id: `line-${id}` }, WORDS[id] ?? '')
const line = (id: string, value: number): Node =>
  node('paragraph', { id: `line-${id}` }, `${value}、${WORDS[id]}`)

test('an automatic goal that a merge leaves between two paragraphs keeps its place in their list', () => {
  const base = written(fork(1), [goal('a'), goal('b'), line('c', 3)])
  const ours = written(fork(3, base), [goal('a'), goal('b'), goal('x'), line('c', 4)])
  const stored = (id: string, number: string): Node => ({ ...goal(id), attrs: { id: `line-${id}`, number } })
  const theirs = written(fork(2, base), [
    goal('a'),
    goal('b'),
    line('y', 3),
    line('c', 4),
    stored('d', '5、'),
  ])
  expect(printed(threeWay(base, ours, theirs).doc).map((text) => parseInt(text))).toEqual([1, 2, 3, 4, 5, 6])
})

test('a month keeps the new wording of a heading that a colleague handed to a new first item', () => {
  const look: Look = { kind: 'monthlyItem', style: '1、' }
  const { base, side } = plansOf(look, 'ab')
  const [first, second] = bodyOf('ab', look) as [Node, Node]
  const reworded = (client: number): Y.Doc =>
    written(fork(client, base), [{ ...first, attrs: { ...first.attrs, monthHeading: '阳春三月\n' } }, second])
  for (const { doc } of [
    threeWay(base, reworded(3), side(2, 'xab')),
    threeWay(base, side(3, 'xab'), reworded(2)),
  ])
    expect(printed(doc)).toEqual([`阳春三月\n1、${WORDS['x']}`, `2、${WORDS['a']}`, `3、${WORDS['b']}`])
})

test('the history lists a new item, and not the items whose numbers it shifted', () => {
  const { base, side } = plansOf({ kind: 'monthlyItem', style: '（1）' }, 'abc|de')
  const doc = side(2, 'xabc|d7e')
  const changes = compareTexts(blocksOf(base), blocksOf(doc), doc, Y.encodeStateVector(base))
  expect(changes.map(({ kind }) => kind)).toEqual(['added', 'same', 'same', 'same', 'same', 'changed'])
})
