/** Judges a merge by where each unique word is in the editor's document. It shares no code with the merge. */
import type { Node } from '@tiptap/pm/model'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { FILLING, REPLACEMENTS, WORD } from './words.ts'

export type Place = {
  word: string
  position: number
  block: Node
  /** All the words of its block. */
  mates: string[]
  cell: { row: number; column: number } | null
  bold: boolean
}
export type Layout = { doc: Node; places: Place[]; of: Map<string, Place> }

export function layoutOf(doc: Node): Layout {
  const places: Place[] = []
  doc.descendants((block, start) => {
    if (!block.isTextblock) return true
    const inside = doc.resolve(start + 1)
    const cell =
      inside.node(1).type.name === 'table' ? { row: inside.index(1), column: inside.index(2) } : null
    const mates: string[] = []
    for (const { 0: word, index } of block.textContent.matchAll(WORD)) {
      mates.push(word)
      places.push({
        word,
        position: start + 1 + index,
        block,
        mates,
        cell,
        bold: block.nodeAt(index)?.marks.length === 1,
      })
    }
    return false
  })
  return { doc, places, of: new Map(places.map((place) => [place.word, place])) }
}

/** What the authors did, as far as the documents cannot show it. */
export type Authorship = {
  written: ReadonlySet<string>
  /** For a word typed over another, the first word that stood there. */
  slots: ReadonlyMap<string, string>
  /** The first word of each cut, and the word that it was pasted behind. */
  pasteEdges: ReadonlySet<string>
}

/** Faults that show in a text by itself. */
export function* textFaults({ doc, places }: Layout, { written, slots }: Authorship): Generator<string> {
  const debris = doc.textBetween(0, doc.content.size, '。').replaceAll(WORD, '，').replaceAll(FILLING, '')
  if (debris !== '') yield `broken words: ${debris}`
  const seen = new Set<string>()
  for (const { word, block } of places) {
    const slot = slots.get(word) ?? word
    if (!written.has(word)) yield `nobody wrote ${word}`
    if (seen.has(slot)) yield `${word} is there twice, or with its rival`
    seen.add(slot)
    const { months, monthHeading } = block.attrs
    if (monthHeading && monthHeading !== `${months}月：`) yield `${word} has another month's heading`
  }
  for (const { type, children } of doc.children)
    if (type.name === 'table' && new Set(children.map((row) => row.childCount)).size > 1) yield 'ragged table'
}

type Step = Record<'base' | 'ours' | 'theirs' | 'result', Layout> & { conflicts: readonly Conflict[] }

const wordsIn = (texts: readonly string[]): Set<string> => new Set(texts.join(' ').match(WORD))

/** One version of a conflict, with enough context to complete a word of which it has one character. */
export const versionOf = (conflict: Conflict, side: 'ours' | 'theirs'): string =>
  conflict.before.slice(-1) + conflict[side] + conflict.after.slice(0, 1)

function* presenceFaults({ base, ours, theirs, result, conflicts }: Step): Generator<string> {
  const [offered, kept] = [
    wordsIn(conflicts.map((one) => versionOf(one, 'ours'))),
    wordsIn(conflicts.map((one) => versionOf(one, 'theirs'))),
  ]
  for (const word of new Set([base, ours, theirs].flatMap(({ of }) => [...of.keys()]))) {
    const [wasThere, inOurs, inTheirs, isThere] = [base, ours, theirs, result].map(({ of }) => of.has(word))
    if (!isThere && inTheirs && (inOurs || !wasThere)) yield `${word} is lost`
    if (!isThere && !wasThere && inOurs && !offered.has(word)) yield `our ${word} is lost`
    if (isThere && wasThere && (!inTheirs || (!inOurs && !kept.has(word)))) yield `deleted ${word} is back`
  }
}

function relate<T>({ of }: Layout, a: string, b: string, relation: (x: Place, y: Place) => T): T | undefined {
  const [x, y] = [of.get(a), of.get(b)]
  return x && y && relation(x, y)
}
const together = (x: Place, y: Place): boolean => x.mates === y.mates
const precedes = (x: Place, y: Place): boolean => x.position < y.position
const bearing = ({ cell: x }: Place, { cell: y }: Place): string =>
  x && y ? `${Math.sign(x.row - y.row)} ${Math.sign(x.column - y.column)}` : `${!x} ${!y}`

const monthsIn = ({ of }: Layout, word: string): unknown => of.get(word)?.block.attrs['months']

const neighbours = (words: readonly string[]): [string, string][] =>
  words.slice(1).map((word, index) => [words[index] ?? '', word])

/** Whether a side split or joined the base block of this word. */
function isRegrouped(base: Layout, side: Layout, word: string): boolean {
  const mates = base.of.get(word)?.mates ?? []
  const blocks = new Set(mates.flatMap((mate) => side.of.get(mate) ?? []).map((place) => place.mates))
  return blocks.size > 1 || [...blocks].flat().some((mate) => base.of.has(mate) && !mates.includes(mate))
}

function* placeFaults(
  { base, ours, theirs, result }: Step,
  flagged: ReadonlySet<string>,
  reshaped: ReadonlySet<string>,
): Generator<string> {
  const everywhere = (word: string): boolean => [base, ours, theirs, result].every(({ of }) => of.has(word))
  for (const [side, other] of [
    [ours, theirs],
    [theirs, ours],
  ] as const) {
    const words = [...side.of.keys()].filter((word) => result.of.has(word) && !flagged.has(word))
    const differs = (a: string, b: string, relation: (x: Place, y: Place) => unknown): boolean =>
      relate(side, a, b, relation) !== relate(result, a, b, relation)
    const cells = words.filter((word) => side.of.get(word)?.cell)
    for (const a of cells) if (cells.some((b) => differs(a, b, bearing))) yield `${a} is in the wrong cell`

    const isCalm = (word: string): boolean =>
      !side.of.get(word)?.mates.some((mate) => isRegrouped(base, other, mate))
    const keptOrder = neighbours([...other.of.keys()].filter((word) => base.of.has(word))).every(
      ([a, b]) =>
        relate(base, a, b, precedes) &&
        [a, b].every((word) => monthsIn(base, word) === monthsIn(other, word)),
    )
    for (const [a, b] of neighbours(words)) {
      if (!isCalm(a) || !isCalm(b)) continue
      if (differs(a, b, together) && !side.of.get(a)?.mates.some((mate) => reshaped.has(mate)))
        yield `wrong block break between ${a} and ${b}`
      if (
        differs(a, b, precedes) &&
        (relate(result, a, b, together) ||
          (keptOrder &&
            everywhere(a) &&
            everywhere(b) &&
            flagged.size === 0 &&
            !(reshaped.has(a) || reshaped.has(b))))
      )
        yield `${a} and ${b} changed places`
    }
    // A new word stays between its neighbours, wherever the other side took them.
    for (const word of words.filter((one) => !base.of.has(one))) {
      const mates = side.of.get(word)?.mates ?? []
      const [left = '', right = ''] = [mates[mates.indexOf(word) - 1], mates[mates.indexOf(word) + 1]]
      const now = other.of.get(left)?.mates.filter((mate) => side.of.has(mate)) ?? []
      if (now[now.indexOf(left) + 1] !== right || !everywhere(left) || !everywhere(right)) continue
      if (differs(left, word, precedes) || differs(word, right, precedes) || differs(left, word, together))
        yield `${word} left its place`
    }
  }
}

/** The text between two words, as it was before any whole-plan command. */
const filler = (parts: string[]): string =>
  Object.entries({ ...REPLACEMENTS, ',': '，' }).reduce(
    (text, [word, by]) => text.replaceAll(by, word),
    parts.join('').replaceAll(/\d+、/gu, ''),
  )

/** A split or join between two words that everybody kept takes effect. */
function* breakFaults(
  { base, ours, theirs, result }: Step,
  flagged: ReadonlySet<string>,
  pasteEdges: ReadonlySet<string>,
): Generator<string> {
  for (const [a, b] of neighbours([...base.of.keys()])) {
    const [was, own, other, now] = [base, ours, theirs, result].map((layout) =>
      relate(layout, a, b, together),
    )
    if ([own, other, now].includes(undefined) || flagged.has(a) || flagged.has(b)) continue
    // A move and a join can bring the two into one block by another way than the break between them.
    const isRearranged = [ours, theirs, result].some(({ of }) => {
      const mates = of.get(a)?.mates.filter((mate) => base.of.has(mate)) ?? []
      return !was && mates.includes(b) && mates[mates.indexOf(a) + 1] !== b
    })
    // After a cut or paste between the two, they are no longer neighbours.
    if (pasteEdges.has(b) || pasteEdges.has(a)) continue
    // One side can remove the break between the two while the other adds one in the filler between them.
    const [gap = [], ...gaps] = [base, ours, theirs].map((layout) =>
      relate(layout, a, b, (x, y) => layout.doc.textBetween(x.position, y.position, '\n').split(/\n+/u)),
    )
    const isSplitAgain = gaps.some(
      (parts) => parts && filler(parts) === filler(gap) && parts.length > gap.length,
    )
    if (!isRearranged && now !== (!isSplitAgain && (own === was ? other : own)))
      yield `the split or join between ${a} and ${b} is wrong`
  }
}

const TRAITS: Record<string, (place: Place) => unknown> = {
  bold: ({ bold }) => bold,
  type: ({ block }) => block.type.name,
  ...Object.fromEntries(
    ['months', 'textAlign', 'fixOwners'].map((name) => [
      name,
      ({ block }: Place) => block.attrs[name] || null,
    ]),
  ),
}

function* traitFaults(
  { base, ours, theirs, result }: Step,
  flagged: ReadonlySet<string>,
  reshaped: ReadonlySet<string>,
): Generator<string> {
  for (const word of base.of.keys()) {
    const places = [base, ours, theirs, result].flatMap(({ of }) => of.get(word) ?? [])
    if (places.length < 4 || flagged.has(word)) continue
    for (const [name, trait] of Object.entries(TRAITS)) {
      if (name !== 'bold' && places.some(({ mates }) => mates.some((mate) => reshaped.has(mate)))) continue
      const [was, own, other, now] = places.map(trait)
      if (own === was ? now !== other : now !== own || (other !== was && other !== own))
        yield `${word} has the wrong ${name}`
    }
  }
}

const FILLER = new RegExp(`^(?:${Object.entries(REPLACEMENTS).flat().join('|')}|[,，])`, 'u')

/** A replace-all or a punctuation change holds between two words that everybody kept side by side. */
function* fillerFaults(
  { base, ours, theirs, result }: Step,
  flagged: ReadonlySet<string>,
): Generator<string> {
  for (const [a, b] of neighbours([...base.of.keys()])) {
    const gaps = [base, ours, theirs, result].map((layout) =>
      relate(
        layout,
        a,
        b,
        (x, y) =>
          together(x, y) && precedes(x, y) && layout.doc.textBetween(x.position + a.length, y.position),
      ),
    )
    if (flagged.has(a) || flagged.has(b) || !gaps.every((gap) => gap && FILLER.exec(gap)?.[0] === gap))
      continue
    const [was, own, other, now] = gaps
    if (now !== (own === was ? other : own)) yield `${now} between ${a} and ${b} missed a whole-plan change`
  }
}

/** The typed numbers of the top-level paragraphs, and whether they run 1, 2, 3. */
const countsUp = ({ doc }: Layout): boolean =>
  doc.children
    .flatMap((node) => (node.type.name === 'paragraph' ? (/^\d+(?=、)/u.exec(node.textContent) ?? []) : []))
    .every((number, index) => Number(number) === index + 1)

/** The same, except that paragraphs which a merge puts directly below goals or items may count on from those. */
function countsOn({ doc }: Layout): boolean {
  let [last, entries, isJoined] = [0, 0, false]
  return doc.children.every(({ type, attrs, textContent }, index) => {
    const above = doc.maybeChild(index - 1)
    const isEntry = type.name === 'goal' || type.name === 'monthlyItem'
    const run = entries
    const continues = above?.type === type && above.attrs['months'] === attrs['months']
    entries = isEntry ? (continues ? run : 0) + 1 : 0
    const number = type.name === 'paragraph' ? Number(/^\d+(?=、)/u.exec(textContent)?.[0] ?? 0) : 0
    if (number === 0) return true
    const isBelowNumber = run > 1 || Boolean(above?.attrs['number'])
    const isRight = number === last + 1 || (isBelowNumber && number === run + 1) || (isJoined && number === 1)
    isJoined = number === last + 1 ? isJoined : number > 1
    last = number
    return isRight
  })
}

/** The silent faults of one merge. `reshaped` are the words of blocks that somebody split or joined. */
export function mergeFaults(step: Step, authorship: Authorship, reshaped: ReadonlySet<string>): string[] {
  const flagged = wordsIn(step.conflicts.map((conflict) => JSON.stringify(conflict)))
  return [
    ...textFaults(step.result, authorship),
    ...presenceFaults(step),
    ...fillerFaults(step, flagged),
    ...([step.base, step.ours, step.theirs].every(countsUp) && !countsOn(step.result)
      ? ['the typed numbers do not count up']
      : []),
    ...breakFaults(step, flagged, authorship.pasteEdges),
    ...placeFaults(step, flagged, reshaped),
    ...traitFaults(step, flagged, reshaped),
  ]
}
