import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { redlineMarks } from '#shared/documents/review/redlineMarks.ts'
import { type DiffPiece, redlineOf } from '#shared/plan/compare/wordDifference.ts'
import { drawnEdits, type WordingEdit, shownWording } from '#shared/text/suggestion.ts'

/** Each family's members differ in little, which tempts a diff to keep the rest. */
const FAMILIES = [
  ['£8,000', '£7,000', '£8,500', '£18,000', '£800', 'RMB8,000', 'RMB7,000'],
  ['8000元', '7000元', '8000.5元', '1.5万', '2.5万', '1.5万元'],
  ['三次', '五次', '十三次', '三场', '85%', '95%', '8.5%', '500', '5000', '3—5名', '3—6名'],
  ['12 June', '13 June', '12 July', '12 June 2027', 'June 12', '3:30pm', '4:30pm'],
  ['2027年3月15日', '2027年3月25日', '2028年3月15日', '10月', '11月', '10月下旬', '2027-03-15', '2027-03-25'],
  ['summer', 'summary', 'sum', 'Summer', "parent's", 'café', 'cafés'],
]
/** What stands between two units. None of it can join either. */
const GAPS = ['，', '; ', '安排', ' (', '。😀']

const unit = fc.constantFrom(...FAMILIES).chain((family) => {
  const member = fc.constantFrom(...family, '')
  return fc.record({ before: member, after: member, isKept: fc.boolean(), gap: fc.constantFrom(...GAPS) })
})

/** A text, and the offsets that are inside one of its units. */
type Built = { text: string; inside: Set<number> }

function build(parts: readonly { words: string; gap: string }[]): Built {
  const built: Built = { text: '', inside: new Set() }
  for (const { words, gap } of parts) {
    for (let offset = 1; offset < words.length; offset++) built.inside.add(built.text.length + offset)
    built.text += words + gap
  }
  return built
}

const versions = fc.array(unit, { minLength: 1, maxLength: 6 }).map((units) => ({
  before: build(units.map(({ before, gap }) => ({ words: before, gap }))),
  after: build(units.map(({ before, after, isKept, gap }) => ({ words: isKept ? before : after, gap }))),
}))

/** Checks that the pieces without `omitted` are the text, and that none ends inside a unit. */
function expectWhole(
  pieces: readonly DiffPiece[],
  omitted: DiffPiece['kind'],
  { text, inside }: Built,
): void {
  let rebuilt = ''
  for (const piece of pieces.filter(({ kind }) => kind !== omitted)) {
    rebuilt += piece.text
    expect(inside.has(rebuilt.length), `${rebuilt} ends inside a unit`).toBe(false)
  }
  expect(rebuilt).toBe(text)
}

function piecesOf(text: string, edits: readonly WordingEdit[]): DiffPiece[] {
  const pieces = edits.flatMap(({ from, to, insert }, index): DiffPiece[] => [
    { kind: 'same', text: text.slice(edits[index - 1]?.to ?? 0, from) },
    { kind: 'removed', text: text.slice(from, to) },
    { kind: 'added', text: insert },
  ])
  return [...pieces, { kind: 'same', text: text.slice(edits.at(-1)?.to ?? 0) }]
}

/** The fewest characters that a suggestion could quote. */
function narrowest(before: string, after: string): WordingEdit {
  const length = Math.min(before.length, after.length)
  let [from, kept] = [0, 0]
  while (from < length && before[from] === after[from]) from++
  while (from + kept < length && before.at(-1 - kept) === after.at(-1 - kept)) kept++
  return { from, to: before.length - kept, insert: after.slice(from, after.length - kept) }
}

test('a redline rebuilds both texts, and divides no figure, date or word', async () => {
  await fc.assert(
    fc.property(versions, ({ before, after }) => {
      const pieces = redlineOf(before.text, after.text)
      expectWhole(pieces, 'added', before)
      expectWhole(pieces, 'removed', after)
      for (const { kind, offset, text } of redlineMarks([before.text], [after.text]))
        expect(
          [offset, offset + (kind === 'added' ? text.length : 0)].filter((edge) => after.inside.has(edge)),
        ).toEqual([])
    }),
  )
})

test('a suggestion on a part of a figure, date or word is drawn on the whole of it', async () => {
  await fc.assert(
    fc.property(versions, ({ before, after }) => {
      const { edits } = drawnEdits(before.text, narrowest(before.text, after.text))
      expectWhole(piecesOf(before.text, edits), 'added', before)
      expectWhole(piecesOf(before.text, edits), 'removed', after)
    }),
  )
})

test.each([
  ['£8,000', '£7,000'],
  ['RMB8,000', 'RMB7,000'],
  ['8000元', '7000元'],
  ['1.5万', '2.5万'],
  ['三次', '五次'],
  ['85%', '95%'],
  ['12 June', '13 June'],
  ['2027年3月15日', '2027年3月25日'],
  ['10月', '11月'],
  ['summer', 'summary'],
  ['500', '5000'],
  ['5000', '500'],
])('%s → %s is replaced as a whole, however little of it is quoted', (old, now) => {
  const [before, after] = [`预计 ${old}，照旧`, `预计 ${now}，照旧`]
  expect(redlineOf(before, after).filter(({ kind }) => kind !== 'same')).toEqual([
    { kind: 'removed', text: old },
    { kind: 'added', text: now },
  ])
  const { from, to, insert } = narrowest(before, after)
  const anchor = { before: before.slice(0, from), quote: before.slice(from, to), after: before.slice(to) }
  expect(shownWording(anchor, insert)).toEqual({ before: old, after: now })
})
