/** Drafts a section again, sentence by sentence, so that what members wrote or changed stays. */
import type { Block } from '#shared/plan/block.ts'
import { hashOf } from '#shared/plan/hash.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/memoize.ts'
import { splitSentences } from './text.ts'

const SIGNATURE = 'summary-signature'
const TABLE = 'summary-table'
/** So much of a sentence survives a light edit. */
const RESEMBLANCE = 0.6
/** Among the hashes of a summary that was drafted from an outline. Released versions drafted other sections. */
export const FROM_OUTLINE = 'outline'

export type Redraft = {
  id: BlockId
  /** Null for the opening. */
  heading: string | null
  /** For `redraftItems`: the blocks in the text, and what they would become. */
  ids: BlockId[]
  revised: Block[]
  /** The additions and removals that were never offered, for `markDrafted`. */
  news: string[]
  isChanged: boolean
}

const isProse = ({ kind, align }: Block): boolean => kind === 'paragraph' && align === undefined
const split = ({ text }: Block): string[] => splitSentences(text)
/** 一是 and 二是 change with a point's place. */
const keyOf = memoize((sentence) =>
  hashOf(sentence.replace(/[一二三四五六七八九十]是/u, '').trim()).toString(36),
)
const sentencesIn = (blocks: readonly Block[]): string[] => blocks.filter(isProse).flatMap(split)

const TERMS = /(?=(\p{Script=Han}{2}))|[a-z]+|\d+/giu
const termsOf = memoize((text): string[] => [...text.matchAll(TERMS)].map(([word, pair]) => pair ?? word))

/** How much of `part` is also in `whole`, from 0 to 1. */
function coverage(part: string, whole: string): number {
  const [own, other] = [termsOf(part), new Set(termsOf(whole))]
  return own.filter((term) => other.has(term)).length / Math.max(1, own.length)
}

const isHeading = ({ kind, level }: Block): boolean => kind === 'heading' && level === 1

/** A table's rows count as sentences. */
const rowsIn = (blocks: readonly Block[]): Block[][] => [
  ...Map.groupBy(
    blocks.filter(({ cell }) => cell),
    ({ cell }) => cell?.row,
  ).values(),
]
const rowKey = ([first]: readonly Block[]): string => keyOf(first?.text ?? '')

export const sentenceHashes = (blocks: readonly Block[]): string[] => [
  ...sentencesIn(blocks).map(keyOf),
  ...rowsIn(blocks).map(rowKey),
  ...blocks.filter(isHeading).map(({ text }) => keyOf(text)),
]

/** Each starts at a heading, the signature or the appendix. */
function sectionsOf(blocks: readonly Block[]): Block[][] {
  const starts = blocks.flatMap(({ id, kind, level = 0, align }, at) =>
    at === 0 || id.startsWith('summary-') || (kind === 'heading' && level <= 1) || align === 'right'
      ? at
      : [],
  )
  return starts.map((start, at) => blocks.slice(start, starts[at + 1]))
}

function reviseProse(
  current: readonly Block[],
  fresh: readonly Block[],
  drafted: ReadonlySet<string>,
): Block[] {
  const wanted = sentencesIn(fresh)
  const wantedKeys = new Set(wanted.map(keyOf))
  const isStale = (sentence: string): boolean =>
    drafted.has(keyOf(sentence)) && !wantedKeys.has(keyOf(sentence))
  const lines = current.map((block) => (isProse(block) ? split(block) : []))
  const written = lines.flat().filter((sentence) => !drafted.has(keyOf(sentence)))
  let place = { line: Math.max(0, current.findIndex(isProse)), at: 0 }
  for (const sentence of wanted) {
    const find = (test: (own: string) => boolean) =>
      lines.flatMap((own, line) => (own.some(test) ? { line, at: own.findIndex(test) } : []))[0]
    const isEdit = (own: string): boolean =>
      written.includes(own) && coverage(sentence, own) >= (drafted.has(keyOf(sentence)) ? RESEMBLANCE : 1)
    const found = find((own) => keyOf(own) === keyOf(sentence)) ?? find(isEdit)
    const line = lines[(found ?? place).line] ?? []
    if (found === undefined) line.splice(place.at, 0, sentence)
    else if (keyOf(line[found.at] ?? '') === keyOf(sentence)) line[found.at] = sentence
    place = { ...(found ?? place), at: (found ?? place).at + 1 }
  }
  return current.flatMap((block, at) => {
    const text = (lines[at] ?? [])
      .filter((sentence) => !isStale(sentence))
      .map((one) => one.replace(/\.$/u, '. '))
      .join('')
      .trim()
    if (isProse(block)) return text === '' ? [] : { ...block, text }
    const isRenamed = at === 0 && isHeading(block) && drafted.has(keyOf(block.text))
    const own = isRenamed ? { ...block, text: fresh[0]?.text ?? block.text } : block
    // All its paragraphs were deleted.
    return text === '' ? own : [own, { id: BlockId.parse('new'), kind: 'paragraph', text }]
  })
}

/** The rows that members added follow the fresh ones. */
function reviseTable(
  current: readonly Block[],
  fresh: readonly Block[],
  drafted: ReadonlySet<string>,
): Block[] {
  const known = new Set([...drafted, ...rowsIn(fresh).map(rowKey)])
  const rows = [...rowsIn(fresh), ...rowsIn(current).filter((row) => !known.has(rowKey(row)))]
  const cells = rows.flatMap((own, row) =>
    own.map((block, column) => ({ ...block, cell: { table: 0, row, column, header: row === 0 } })),
  )
  const at = current.findIndex(({ cell }) => cell)
  return current.filter(({ cell }) => !cell).toSpliced(at < 0 ? current.length : at, 0, ...cells)
}

const printed = (blocks: readonly Block[]): string =>
  blocks
    .map((block) => block.text.trim())
    .filter(Boolean)
    .join('\n')

function redraftOf(
  head: Block,
  own: readonly Block[],
  revised: Block[],
  isNews: (key: string) => boolean,
): Redraft {
  const isChanged = printed(revised) !== printed(own)
  const [before, after] = [new Set(sentenceHashes(own)), new Set(sentenceHashes(revised))]
  const removed = [...before].flatMap((key) => (after.has(key) ? [] : `-${key}`))
  return {
    id: head.id,
    heading: head.level === 0 ? null : (own[0]?.id === head.id ? own[0] : head).text,
    ids: own.map(({ id }) => id),
    revised,
    news: [...after, ...removed].filter((key) => isChanged && !before.has(key) && isNews(key)),
    isChanged,
  }
}

/**
 * What drafting each section again would change. A section that the text lacks goes after the one before it, and one
 * that the draft no longer has keeps only what members wrote. One that still is as in `earlier` is replaced whole.
 */
export function redrafts(
  text: readonly Block[],
  fresh: readonly Block[],
  drafted: ReadonlySet<string>,
  earlier: readonly Block[] = [],
): Redraft[] {
  const present = new Set(sectionsOf(text))
  const untouched = new Set(sectionsOf(earlier).map(printed))
  const inText = new Set(sentenceHashes(text))
  const isNews = (key: string): boolean => !drafted.has(key) && !inText.has(key)
  let before = text.slice(0, 1)
  const wanted = sectionsOf(fresh).flatMap((whole): Redraft[] => {
    const section = whole.filter(({ images = [] }) => images.length === 0)
    const [head] = section
    if (head === undefined || head.id === SIGNATURE || head.align === 'right') return []
    const current =
      [...present].find(([own]) => own?.id === head.id) ??
      [...present].find(([own]) => own?.text === head.text)
    const isTable = head.id === TABLE
    if (current === undefined) {
      const last = (isTable ? text : before).at(-1)
      const own = text.filter((one) => one === last || (last?.cell && one.cell?.table === last.cell.table))
      return [redraftOf(head, own, [...own, ...section], isNews)]
    }
    present.delete(current)
    before = current
    const isWhole = untouched.has(printed(current)) && current.slice(1).every(isProse)
    const revised = isWhole ? section : (isTable ? reviseTable : reviseProse)(current, section, drafted)
    return [redraftOf(head, current, revised, isNews)]
  })
  const dropped = [...present].flatMap((current): Redraft[] => {
    const [head] = current
    if (head === undefined || !isHeading(head)) return []
    if (!head.id.startsWith('summary-') && !drafted.has(keyOf(head.text))) return []
    const rest = reviseProse(current, [], drafted)
    return [redraftOf(head, current, rest.length > 1 ? rest : [], isNews)].filter((one) => one.isChanged)
  })
  return [...wanted, ...dropped]
}
