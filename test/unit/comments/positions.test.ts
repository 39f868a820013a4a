/** Edits that give commented words new Yjs items, and the positions that are stored for them. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { undoManagerOf } from '../../../client/editor/yjs/binding.ts'
import { restoreText } from '../../../client/editor/yjs/restoreText.ts'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { positionsKey } from '#shared/text/anchorPositions.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { basedOn } from '#shared/text/merge/applying/wording.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { anchorOnMonth, monthWith } from '#shared/text/monthSections.ts'
import { FRONT } from '#shared/text/roots.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { readText } from '#shared/writing/write.ts'
import { edit } from '../../../server/features/operations/operationJobs.ts'
import { commentedWords, commentOn, placeOn } from '../../harness/commentsOn.ts'
import { drawnMonths, retypeMonth, runOperations } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { entryWith } from '../../harness/operations.ts'
import { anchoredText } from './text.ts'

const PROSE =
  '工作计划\n一、总体要求\n坚持以职工为本。\n今年要抓好服务，组织春季健步走，办好职工食堂。\n加强领导。'
const MONTHS =
  '工作计划\n一、月度安排\n三月份\n1、组织健步走，经费2000元。\n2、读书会。\n七月份\n1、高温慰问。'

type Step = (page: HeadlessEditor) => void

const typeOver =
  (old: string, words: string): Step =>
  (page) => {
    page.selectAfter('', old)
    page.type(words)
  }

const typeAfter =
  (words: string): Step =>
  (page) => {
    page.selectAfter(words)
    page.type('的')
  }

const STEPS = {
  reword: typeOver('春', '秋'),
  split: (page) => {
    page.selectAfter('抓好服务，')
    page.press('Enter')
  },
  join: (page) => {
    page.selectAfter('以职工为本。')
    page.press('Delete')
  },
  paste: (page) => {
    page.selectAfter(
      '',
      page
        .lines()
        .join('')
        .match(/组织.季健步走，/u)?.[0],
    )
    const slice = page.cut()
    page.selectAfter('加强领导。')
    page.paste(slice)
  },
} satisfies Record<string, Step>

/** Takes each step with a pause after it. */
function take(page: HeadlessEditor, anchor: Anchor, ...steps: Step[]): void {
  for (const step of steps) {
    placeOn(page, anchor)
    step(page)
    undoManagerOf(page.editor.state)?.stopCapturing()
    placeOn(page, anchor)
  }
}

/** The marked words, on her page and on one that has only the stored text. */
function marked(page: HeadlessEditor, anchor: Anchor): string {
  const words = commentedWords(page, anchor)?.words ?? ''
  expect(anchoredText(fork(1, page.doc), anchor)).toBe(words)
  return words
}

function commented(text = PROSE, quote = '春季健步走'): { page: HeadlessEditor; anchor: Anchor } {
  const page = new HeadlessEditor(text)
  return { page, anchor: commentOn(page, quote) }
}

const storedFor = ({ doc }: HeadlessEditor, anchor: Anchor): unknown =>
  doc.getMap(FRONT).get(positionsKey(anchor))

const ORDERS = (['split', 'join', 'paste'] as const).flatMap((name) => [
  ['reword', name] as const,
  [name, 'reword'] as const,
])

describe.each(ORDERS)('[J7] a comment stays through %s and %s', (first, second) => {
  test('and through their undo and redo', () => {
    const { page, anchor } = commented()
    take(page, anchor, STEPS[first], STEPS[second])
    expect(marked(page, anchor)).toBe('秋季健步走')
    while (page.editor.can().undo()) take(page, anchor, ({ editor }) => editor.commands.undo())
    expect(marked(page, anchor)).toBe('春季健步走')
    while (page.editor.can().redo()) take(page, anchor, ({ editor }) => editor.commands.redo())
    expect(marked(page, anchor)).toBe('秋季健步走')
  })

  test('and through their undo after a colleague’s edit', () => {
    const { page, anchor } = commented()
    take(page, anchor, STEPS[first], STEPS[second])
    typeAfter('工作计划')(page.colleague())
    while (page.editor.can().undo()) take(page, anchor, ({ editor }) => editor.commands.undo())
    expect(marked(page, anchor)).toBe('春季健步走')
  })

  test('without a pause', () => {
    const { page, anchor } = commented()
    for (const name of [first, second]) STEPS[name](page)
    expect(marked(page, anchor)).toBe('秋季健步走')
  })

  test('when a colleague takes the second step', () => {
    const { page, anchor } = commented()
    const colleague = page.colleague()
    take(page, anchor, STEPS[first])
    take(colleague, anchor, STEPS[second])
    expect([marked(page, anchor), marked(colleague, anchor)]).toEqual(['秋季健步走', '秋季健步走'])
  })
})

test.each(['split', 'join'] as const)(
  '[J7] a browser that lacks the comment can reword and %s its line',
  (name) => {
    const { page, anchor } = commented()
    const unaware = page.colleague()
    STEPS.reword(unaware)
    STEPS[name](unaware)
    expect(marked(page, anchor)).toBe('秋季健步走')
  },
)

test.each([
  ['reword', 'split'],
  ['split', 'reword'],
  ['join', 'reword'],
  ['split', 'split'],
] as const)('[J7] a comment stays when an offline %s is merged with a %s', (ours, theirs) => {
  const { page, anchor } = commented()
  take(page, anchor, typeOver('健步走', '登山'))
  const [base, away] = [fork(1, page.doc), page.reopened()]
  take(away, anchor, STEPS[ours])
  take(page, anchor, STEPS[theirs])
  const { repair, conflicts } = mergeBacklog(base, away.doc, [Y.encodeStateAsUpdate(page.doc)], 9)
  for (const update of [Y.encodeStateAsUpdate(away.doc), repair])
    if (update) Y.applyUpdate(page.doc, update, 'remote')
  expect([conflicts, marked(page, anchor)]).toEqual([[], ours === theirs ? '春季登山' : '秋季登山'])
})

test('[J7] a comment stays if the offline deletion of its words becomes a conflict', () => {
  const { page, anchor } = commented()
  const [base, away] = [fork(1, page.doc), page.reopened()]
  take(away, anchor, (one) => {
    one.selectAfter('', '组织春季健步走，')
    one.press('Backspace')
  })
  take(page, anchor, typeOver('季', '日'))
  page.doc.getMap(FRONT).delete(positionsKey(anchor))
  const { repair, conflicts } = mergeBacklog(base, away.doc, [Y.encodeStateAsUpdate(page.doc)], 9)
  for (const update of [Y.encodeStateAsUpdate(away.doc), repair])
    if (update) Y.applyUpdate(page.doc, update, 'remote')
  expect([conflicts.length, marked(page, anchor)]).toEqual([1, '春日健步走'])
})

describe('[J7] a comment on "March:" stays when that is retyped as "May:"', () => {
  test('in a line', () => {
    const { page, anchor } = commented('Plan\nNotes\nWe meet twice. March: quiz night.', 'March:')
    take(page, anchor, typeOver('March:', 'M'), (one) => one.type('ay:'))
    expect(marked(page, anchor)).toBe('May:')
  })

  test.each([['March:', 'Quiz night'], ['March: Quiz night']])(
    'in the line %s, before it becomes a heading',
    (line, ...rest) => {
      const page = new HeadlessEditor()
      page.type('Plan 2027', 'Monthly calendar', line)
      const anchor = commentOn(page, 'March:')
      take(page, anchor, typeOver('March:', 'May:'), (one) => {
        one.editor.commands.selectTextblockEnd()
        one.type('', ...rest, '')
      })
      const place = placeOn(page, anchor)
      expect(place?.kind === 'month' && monthWith(page.doc, place.block)?.months).toEqual([5])
    },
  )

  test.each(['May:', 'June:'])('as a month’s heading, which becomes %s', (words) => {
    const page = new HeadlessEditor('Plan 2027\nMarch:\n1. Quiz night\nJune:\n1. Summer fair\n2. Sports day')
    const [march] = drawnMonths(page.editor.state)
    const month = monthWith(page.doc, march?.tasks[0].id)
    if (!march || !month) throw new Error('March is no heading')
    const anchor = anchorOnMonth(month)
    retypeMonth(page.editor, march, words)
    expect(monthWith(page.doc, anchor.block)?.heading).toBe(words.slice(0, -1))
    expect(placeOn(page, anchor)).toMatchObject({ kind: 'month', block: anchor.block })
  })
})

function reworded(): ReturnType<typeof commented> {
  const all = commented(MONTHS, '组织健步走，经费2000元')
  take(all.page, all.anchor, typeOver('组织健步走', '登山比赛'))
  return all
}

describe('[J7] reworded words keep their comment through', () => {
  test('edits in the table', () => {
    const { page, anchor } = reworded()
    const entry = () => entryWith(readText(blocksOfDoc(page.doc)), '登山')
    take(
      page,
      anchor,
      ({ editor }) => runOperations(editor, [{ type: 'set', entry: entry(), changes: { budget: '35元' } }]),
      ({ editor }) => runOperations(editor, [{ type: 'move', entry: entry(), months: [7] }]),
    )
    expect(marked(page, anchor)).toBe('登山比赛，经费35元')
  })

  test('a program’s operations', () => {
    const { page, anchor } = reworded()
    const entry = { block: anchor.block, kind: 'monthlyItem', index: 0 } as const
    const base = { plan: PlanId.parse('p'.repeat(22)), updates: [Y.encodeStateAsUpdate(page.doc)] }
    const result = edit({ key: 'k', operations: [{ type: 'move', entry, months: [8] }], base, current: null })
    if (result.kind === 'edited' && result.edit) Y.applyUpdate(page.doc, result.edit.update, 'remote')
    expect([page.lines().at(-1), marked(page, anchor)]).toEqual([
      '登山比赛，经费2000元。',
      '登山比赛，经费2000元',
    ])
  })

  test('an accepted suggestion', () => {
    const { page, anchor } = reworded()
    const wording = { ...basedOn(page.doc, commentOn(page, '登山比赛')), suggestion: '趣味运动会' }
    take(page, anchor, ({ doc }) => applySuggestion(doc, wording))
    expect(marked(page, anchor)).toBe('趣味运动会，经费2000元')
  })

  test('their deletion, and the restore of a version on another day', () => {
    const { page, anchor } = commented()
    take(page, anchor, typeOver('春季健步走', '登山比赛'), STEPS.split)
    const then = fork(1, page.doc)
    take(page, anchor, (one) => {
      one.selectAfter('', '组织登山比赛，')
      one.press('Backspace')
    })
    expect(marked(page, anchor)).toBe('')
    const later = page.reopened()
    take(later, anchor, ({ editor, doc }) => restoreText(editor, doc, then))
    expect(marked(later, anchor)).toBe('登山比赛')
  })
})

test('[J7] a comment whose words were parted stays on the half that is left', () => {
  const { page, anchor } = commented()
  take(page, anchor, (one) => {
    one.selectAfter('春季', '健步走')
    const slice = one.cut()
    one.selectAfter('', '坚持')
    one.press('Home')
    one.paste(slice)
  })
  expect(marked(page, anchor)).toBe('健步走')
  take(page, anchor, (one) => {
    one.selectAfter('', '健步走')
    one.press('Backspace')
  })
  expect(marked(page, anchor)).toBe('春季')
})

test('[T3] typing before, in and after commented words stores no positions, and neither does opening the text', () => {
  const { page, anchor } = commented()
  const typing = ['今年', '组织', '春季', '步走'].map(typeAfter)
  take(page, anchor, ...typing)
  expect([marked(page, anchor), storedFor(page, anchor)]).toEqual(['春季的健步走', undefined])
  take(page, anchor, STEPS.split)
  const stored = storedFor(page, anchor)
  take(page, anchor, ...typing)
  expect([marked(page, anchor), storedFor(page, anchor)]).toEqual(['春季的的健步走', stored])
  const opened = page.reopened()
  const before = Y.encodeStateVector(opened.doc)
  placeOn(opened, anchor)
  expect(Y.encodeStateVector(opened.doc)).toEqual(before)
})

test('stored positions hold no words, and change neither the paper nor what is merged', () => {
  const { page, anchor } = commented()
  STEPS.split(page)
  const read = (): unknown => [readTree(page.doc), blocksOfDoc(page.doc), renderDocument(page.doc)]
  const before = read()
  placeOn(page, anchor)
  expect(storedFor(page, anchor)).toMatch(/^\[\{"block":"[\w-]+","from":"[\w+/=]+","to":"[\w+/=]+"\}\]$/u)
  expect(read()).toEqual(before)
})

test.each(['', '[]', '{"goneFrom":7}', '[{"block":"p0","from":"!","to":"AAAA"}]', 7])(
  'unreadable positions such as %j leave the search to find the words',
  (value) => {
    const { page, anchor } = commented()
    page.doc.getMap(FRONT).set(positionsKey(anchor), value)
    expect(marked(page, anchor)).toBe('春季健步走')
  },
)
