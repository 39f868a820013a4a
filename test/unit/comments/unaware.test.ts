/** Edits that no page has followed: by a colleague whose browser lacks the comment, by a program, or across a reload. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { commentedWords, commentOn, placeOn } from '../../harness/commentsOn.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { anchorAt, anchoredText, docWith, split, textAt } from './text.ts'

type Step = (page: HeadlessEditor) => void

/** What the comment marks once she is back online with these edits. */
function afterOffline(text: string, quote: string, ...steps: Step[]): string | null {
  const page = new HeadlessEditor(text)
  const [base, away] = [fork(1, page.doc), page.reopened()]
  const anchor = commentOn(page, quote)
  for (const step of steps) step(away)
  const { repair } = mergeBacklog(base, away.doc, [Y.encodeStateAsUpdate(page.doc)], 9)
  for (const update of [Y.encodeStateAsUpdate(away.doc), repair])
    if (update) Y.applyUpdate(page.doc, update, 'remote')
  return commentedWords(page, anchor)?.words ?? null
}

function cutLine(page: HeadlessEditor, words: string): ReturnType<HeadlessEditor['cut']> {
  page.selectAfter(words)
  const { $from } = page.editor.state.selection
  page.editor.commands.setTextSelection({ from: $from.start(), to: $from.after() + 1 })
  return page.cut()
}

const CHINESE = {
  lines: [
    '工作计划',
    '坚持以职工为本。',
    '今年要抓好服务，组织春季健步走，办好职工食堂。',
    '加强领导。',
    '严格纪律。',
  ],
  lead: '抓好服务，',
}
const ENGLISH = {
  lines: [
    'Plan',
    'Members come first.',
    'We look after staff, hold a spring walk, and run the canteen.',
    'We lead.',
    'We save.',
  ],
  lead: 'after staff, ',
}

describe.each([
  { ...CHINESE, quote: '春季健步走', old: '春', typed: '秋' },
  { ...CHINESE, quote: '春季健步走', old: '走', typed: '跑' },
  { ...CHINESE, quote: '组织春季健步走，办好职工食堂。', old: '健步', typed: '快' },
  { ...CHINESE, quote: '食堂', old: '堂', typed: '府' },
  { ...ENGLISH, quote: 'a spring walk', old: 'spring', typed: 'long' },
])(
  '[J7] a colleague who lacks a comment on $quote types $typed over $old',
  ({ lines, lead, quote, old, typed }) => {
    const [, above = '', line = '', , last = ''] = lines
    const reword: Step = (page) => {
      page.selectAfter('', old)
      page.type(typed)
    }
    const steps: Record<string, Step> = {
      splits(page) {
        page.selectAfter(lead)
        page.press('Enter')
      },
      joins(page) {
        page.selectAfter(above)
        page.press('Delete')
      },
      'cuts and pastes'(page) {
        const slice = cutLine(page, line.slice(0, 4))
        page.selectAfter(last)
        page.press('Home')
        page.paste(slice)
      },
    }
    test.each(Object.entries(steps))('and %s the line, before or after', (_, step) => {
      const marked = [
        afterOffline(lines.join('\n'), quote, reword, step),
        afterOffline(lines.join('\n'), quote, step, reword),
      ]
      expect(marked).toEqual(Array(2).fill(quote.replace(old, typed)))
    })
  },
)

const planWith = (...lines: string[]): string =>
  ['工作计划', '读书会。', ...lines, '加强领导。', '严格纪律。'].join('\n')
const typeLine =
  (line: string): Step =>
  (page) => {
    page.selectAfter('加强领导。')
    page.type('', line)
  }

describe('[J7] once she has deleted its line, a comment does not move to', () => {
  describe.each([
    ['走访困难职工，高敏负责。', '走访退休职工，高敏负责。', '走访困难职工'],
    ['组织春游。', '组织秋游。', '组织春游。'],
    ['Visit the north depot in May.', 'Visit the south depot in May.', 'the north depot'],
  ])('a look-alike of %s', (own, other, quote) => {
    test.each<[string, Step]>([
      ['that stays', () => undefined],
      ['that she copies', typeLine(other)],
      [
        'that she rewords',
        (page) => {
          page.selectAfter(other.slice(0, -1))
          page.type('!')
        },
      ],
      [
        'that she moves',
        (page) => {
          cutLine(page, other)
          typeLine(other)(page)
        },
      ],
      [
        'that she splits',
        (page) => {
          page.selectAfter(other.slice(0, 2))
          page.press('Enter')
        },
      ],
    ])('%s', (_, step) => {
      for (const text of [planWith(own, other), planWith(other, own)])
        expect(afterOffline(text, quote, (page) => cutLine(page, own), step)).toBeNull()
    })
  })

  test.each([
    ['组织春游，王丽负责，经费2000元。', '读书会。', '游泳比赛，王丽负责，经费2000元。'],
    ['发展会员12人。', '发展会员11人。', '发展会员18人。'],
    ['Hold a quiz night.', 'Run a book sale.', 'Hold a film night for retired staff.'],
  ])('a new line of the pattern of %s', (own, other, added) => {
    expect(afterOffline(planWith(own, other), own, (page) => cutLine(page, own), typeLine(added))).toBeNull()
  })
})

const edited = (stored: (anchor: Anchor) => Anchor): string => {
  const doc = docWith('今年要抓好服务，组织春季健步走，办好职工食堂。', '加强领导。')
  const anchor = stored(anchorAt(doc, '春季健步走'))
  textAt(doc, 0).delete(10, 1)
  textAt(doc, 0).insert(10, '秋')
  split(doc, 0, 8, 'new')
  return anchoredText(doc, anchor)
}

describe('[J7] an edit that is written straight to the text, as a program’s is', () => {
  test('keeps a comment', () => expect(edited((anchor) => anchor)).toBe('秋季健步走'))

  test('keeps one whose anchor lists no look-alikes', () =>
    expect(edited((anchor) => ({ ...anchor, lookAlikes: undefined }))).toBe('秋季健步走'))
})

function pasted(how: 'cut' | 'deleted', part: string, clipboard = part): string | null {
  const page = new HeadlessEditor(CHINESE.lines.join('\n'))
  const anchor = commentOn(page, '春季健步走')
  page.selectAfter('', '春')
  page.type('秋')
  page.selectAfter('', part)
  if (how === 'cut') page.cut()
  else page.press('Backspace')
  placeOn(page, anchor)
  const later = page.reopened()
  placeOn(later, anchor)
  later.selectAfter('加强领导。')
  later.paste(clipboard)
  return commentedWords(later, anchor)?.words ?? null
}

describe('[J7] after a reload', () => {
  test.each(['组织秋季健步走，', '服务，组织秋季健步走，办好'])(
    'the paste of %s brings its comment back',
    (part) => {
      expect(pasted('cut', part)).toBe('秋季健步走')
    },
  )

  test('the paste of other words does not, nor one of words that were only deleted', () => {
    const part = '组织秋季健步走，'
    const others = ['春季', '参加全市春季健步走的职工有补贴。'].map((words) => pasted('cut', part, words))
    expect([...others, pasted('deleted', part)]).toEqual([null, null, null])
  })
})
