import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { difference } from '#shared/plan/compare/difference.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'
import { redlineOf, wordDifference } from '#shared/plan/compare/wordDifference.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { BODY } from '#shared/text/schema.ts'

const letters = fc.constantFrom('工', '会', '计', '划', '2026', 'plan', ' ', '，', '😀', '\n')
const wording = fc.array(letters, { maxLength: 24 }).map((parts) => parts.join(''))

const joined = (pieces: ReturnType<typeof wordDifference>, without: string): string =>
  pieces
    .filter(({ kind }) => kind !== without)
    .map(({ text }) => text)
    .join('')

test('a word diff reproduces both texts and splits no surrogate pair', async () => {
  await fc.assert(
    fc.property(wording, wording, (before, after) => {
      const pieces = wordDifference(before, after)
      expect(joined(pieces, 'added')).toBe(before)
      expect(joined(pieces, 'removed')).toBe(after)
      expect(pieces.filter(({ text }) => text === '' || !text.isWellFormed())).toEqual([])
    }),
  )
})

test('two long unrelated texts diff as one replacement', () => {
  const [before, after] = ['甲乙'.repeat(20_000), '丙丁'.repeat(20_000)]
  expect(redlineOf(before, after)).toEqual([
    { kind: 'removed', text: before },
    { kind: 'added', text: after },
  ])
})

/** 400 blocks, each of 100 shared tokens interleaved with `by`. */
const rewritten = (by: string): Block[] =>
  Array.from({ length: 400 }, (_, n) => ({
    id: BlockId.parse(`b${n}`),
    kind: 'paragraph',
    text: Array.from({ length: 100 }, (_, at) => `${String.fromCodePoint(0x4e00 + at)}${by}`).join(''),
  }))

test('when many blocks are rewritten, the first get word diffs and the rest are shown as replaced', () => {
  const changes = difference(rewritten('甲'), rewritten('乙'))
  const pieces = changes.map((change) => (change.kind === 'changed' ? change.pieces.length : 0))
  expect([pieces[0], pieces.at(-1)]).toEqual([299, 3])
  expect(
    changes.map((change) => (change.kind === 'changed' ? joined(change.pieces, 'removed') : '')),
  ).toEqual(rewritten('乙').map(({ text }) => text))
})

test('the longest increasing subsequence is increasing and maximal', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.nat(30), { maxLength: 9 }), (values) => {
      const run = values.filter((_, place) => longestIncreasingSubsequence(values).has(place))
      expect(run).toEqual(run.toSorted((one, other) => one - other))
      let longest = 0
      for (let chosen = 0; chosen < 2 ** values.length; chosen++) {
        const some = values.filter((_, place) => (chosen & (2 ** place)) !== 0)
        if (some.every((value, place) => place === 0 || value > (some[place - 1] ?? 0)))
          longest = Math.max(longest, some.length)
      }
      expect(run).toHaveLength(longest)
    }),
  )
})

const block = fc
  .record({ id: fc.integer({ min: 1, max: 12 }), text: wording, goal: fc.boolean() })
  .map(({ id, text, goal }): Block => ({
    id: BlockId.parse(`b${id}`),
    kind: goal ? 'goal' : 'paragraph',
    text,
  }))
/** May contain duplicate ids, as after a merge. */
const blocks = fc.array(block, { maxLength: 12 })

test('[W15] a block diff reproduces both states', async () => {
  await fc.assert(
    fc.property(blocks, blocks, (before, after) => {
      const changes = difference(before, after)
      expect(changes.flatMap((change) => (change.kind === 'removed' ? [] : [change.after]))).toEqual(after)
      const old = changes.flatMap((change) => (change.kind === 'added' ? [] : [change.before]))
      expect(new Set(old)).toEqual(new Set(before))
      expect(old).toHaveLength(before.length)
      for (const change of changes)
        if (change.kind === 'changed') {
          expect(joined(change.pieces, 'added')).toBe(change.before.text)
          expect(joined(change.pieces, 'removed')).toBe(change.after.text)
        }
    }),
  )
})

test('equal states have no changes, and moved blocks do not count as deleted', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(block, { selector: ({ id }) => id }), (before) => {
      expect(difference(before, before).filter(({ kind }) => kind !== 'same')).toEqual([])
      expect(difference(before, before.toReversed()).filter(({ kind }) => kind === 'removed')).toEqual([])
    }),
  )
})

type BlockSpec = { name: string; id: string | null; months: string; runs: { text: string; bold: boolean }[] }
const blockSpec: fc.Arbitrary<BlockSpec> = fc.record({
  name: fc.constantFrom('paragraph', 'goal', 'monthlyItem', 'bulletList', 'table'),
  id: fc.option(fc.integer({ min: 1, max: 8 }).map((id) => `b${id}`)),
  months: fc.constantFrom('', '3', '7,8'),
  runs: fc.array(fc.record({ text: wording.filter((text) => text !== ''), bold: fc.boolean() }), {
    maxLength: 3,
  }),
})

/** Writes blocks, lists and tables with marks and hard breaks. */
function write(body: Y.XmlFragment, blockSpecs: readonly BlockSpec[]): void {
  const inline = ({ runs }: BlockSpec): (Y.XmlElement | Y.XmlText)[] =>
    runs.flatMap(({ text, bold }, index) => {
      const words = new Y.XmlText()
      words.applyDelta([{ insert: text, attributes: bold ? { bold: {} } : {} }])
      return index % 2 === 1 ? [new Y.XmlElement('hardBreak'), words] : [words]
    })
  const elementOf = (one: BlockSpec): Y.XmlElement => {
    const inner = { bulletList: ['listItem'], table: ['tableRow', 'tableCell'] }[one.name]
    const element = new Y.XmlElement(one.name)
    if (inner === undefined) {
      if (one.id !== null) element.setAttribute('id', one.id)
      if (one.months !== '') element.setAttribute('months', one.months)
      element.insert(0, inline(one))
      return element
    }
    let deepest = element
    for (const name of inner) {
      const child = new Y.XmlElement(name)
      deepest.insert(0, [child])
      deepest = child
    }
    if (one.id !== null) deepest.setAttribute('id', one.id)
    deepest.insert(0, [elementOf({ ...one, name: 'paragraph', id: null })])
    return element
  }
  body.insert(0, blockSpecs.map(elementOf))
}

const serialize = (body: Y.XmlFragment): string => {
  const plain = (child: unknown): unknown => {
    // By character, because adjacent texts are one text to the editor.
    if (child instanceof Y.XmlText)
      return (child.toDelta() as { insert: string }[]).flatMap((run) =>
        Array.from(run.insert, (insert) => ({ ...run, insert })),
      )
    if (!(child instanceof Y.XmlElement)) return null
    const attributes = Object.entries(child.getAttributes()).toSorted(([a], [b]) => (a < b ? -1 : 1))
    return [[child.nodeName, attributes, child.toArray().flatMap(plain)]]
  }
  return JSON.stringify(body.toArray().map(plain))
}

const bodyOf = (blockSpecs: readonly BlockSpec[]): Y.XmlFragment => {
  const body = new Y.Doc().getXmlFragment(BODY)
  write(body, blockSpecs)
  return body
}

const restore = ({ doc }: Y.XmlFragment, { doc: then }: Y.XmlFragment): void =>
  writeTree(doc ?? new Y.Doc(), readTree(then ?? new Y.Doc()))

const blockSpecs = fc.array(blockSpec, { maxLength: 8 })

test('[W15] restoring a version reproduces it, with marks, lists and tables', async () => {
  await fc.assert(
    fc.property(blockSpecs, blockSpecs, (now, then) => {
      const [present, wanted] = [bodyOf(now), bodyOf(then)]
      restore(present, wanted)
      expect(serialize(present)).toBe(serialize(wanted))
    }),
  )
})

test('[W15] restoring the same content writes nothing', async () => {
  await fc.assert(
    fc.property(blockSpecs, (now) => {
      const [present, wanted] = [bodyOf(now), bodyOf(now)]
      const before = Y.encodeStateVector(present.doc ?? new Y.Doc())
      restore(present, wanted)
      expect(Y.encodeStateVector(present.doc ?? new Y.Doc())).toEqual(before)
    }),
  )
})

test('[W15] restoring keeps relative positions in a block that remains', () => {
  const [present, wanted] = [
    bodyOf([{ name: 'goal', id: 'b1', months: '', runs: [{ text: '全年新建兴趣小组6个', bold: false }] }]),
    bodyOf([
      { name: 'paragraph', id: 'b2', months: '', runs: [{ text: '删去的一段', bold: true }] },
      { name: 'goal', id: 'b1', months: '', runs: [{ text: '全年新建教工兴趣小组8个', bold: false }] },
    ]),
  ]
  const goal = present.get(0) as Y.XmlElement
  const text = goal.get(0) as Y.XmlText
  const place = Y.createRelativePositionFromTypeIndex(text, '全年新建'.length)
  restore(present, wanted)
  expect(present.get(1)).toBe(goal)
  const found = Y.createAbsolutePositionFromRelativePosition(place, present.doc ?? new Y.Doc())
  expect(found?.type).toBe(text)
  expect(text.toJSON().slice(found?.index)).toBe('兴趣小组8个')
})
