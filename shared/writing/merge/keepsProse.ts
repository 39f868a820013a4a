/** A row's words may reach further in one version than in another, so writing it again can lose or double its neighbours. */
import { withoutLabelled } from '#shared/plan/fields.ts'
import { sum } from '#shared/plan/sum.ts'
import { mapVersions, type Versions } from '#shared/text/merge/node.ts'
import { blockIn, type Version } from './version.ts'

/** A shorter clause may be a value, which the writer rewrites. */
const MIN_CLAUSE = 6
/** The writer may put a word or two around a value. */
const MAX_NEW_LETTERS = 6

const wordsIn = (version: Version, ids: ReadonlySet<string>): string =>
  [...ids].map((id) => blockIn(version).get(id)?.text ?? '').join('\n')

const lettersOf = (text: string): string => text.replace(/\P{L}/gu, '')
const clausesOf = (text: string): string[] =>
  withoutLabelled(text)
    .split(/[，,。；;\n]/u)
    .map(lettersOf)

function counted(text: string): (letter: string) => number {
  const letters = Map.groupBy(lettersOf(text), (letter) => letter)
  return (letter) => letters.get(letter)?.length ?? 0
}

function newLetters(texts: Versions<string>, text: string, spare: string): number {
  const [{ base, ours, theirs }, own, extra] = [mapVersions(texts, counted), counted(text), counted(spare)]
  const most = (one: string): number =>
    Math.max(ours(one), theirs(one), ours(one) + theirs(one) - base(one) + extra(one))
  return sum(Array.from(new Set(lettersOf(text)), (letter) => Math.max(0, own(letter) - most(letter))))
}

/** A shorter figure may be a task's number. */
const figuresOf = (text: string): string[] => text.match(/\d{3,}/gu) ?? []
const countIn = (words: string, figure: string): number =>
  figuresOf(words).filter((one) => one === figure).length

/** Whether a figure is there more often than both sides together have it. */
function repeatsFigure(texts: Versions<string>, text: string): boolean {
  return figuresOf(text).some((figure) => {
    const { base, ours, theirs } = mapVersions(texts, (words) => countIn(words, figure))
    return countIn(text, figure) > Math.max(1, ours, theirs, ours + theirs - base)
  })
}

/** Whether these blocks have no words that neither side wrote, apart from `spare`, and the text has their clauses that both sides kept. */
export function keepsProse(
  versions: Versions<Version>,
  version: Version,
  ids: ReadonlySet<string>,
  spare: string,
): boolean {
  const [texts, text] = [
    mapVersions(versions, (one) => wordsIn(one, ids)),
    withoutLabelled(wordsIn(version, ids)),
  ]
  const { base, ours, theirs } = mapVersions(texts, clausesOf)
  // The writer may have moved a clause to a new block.
  const isKept = (clause: string): boolean =>
    lettersOf(text).includes(clause) ||
    version.text.blocks.some((block) => lettersOf(withoutLabelled(block.text)).includes(clause))
  return (
    !repeatsFigure(texts, text) &&
    newLetters(texts, text, spare) <= MAX_NEW_LETTERS &&
    base.every(
      (one) => one.length < MIN_CLAUSE || !ours.includes(one) || !theirs.includes(one) || isKept(one),
    )
  )
}
