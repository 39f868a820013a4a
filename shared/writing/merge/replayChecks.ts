/**
 * The checks before and after a replay. A replay knows only rows, so these compare the words too: it must not lose a
 * remark that somebody typed beside a task.
 */
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'
import { decodeMarks, encodeMarks } from '#shared/text/merge/marks.ts'
import {
  HARD_BREAK,
  isImage,
  mapVersions,
  type Node,
  ownText,
  sameList,
  type Side,
  textOf,
} from '#shared/text/merge/node.ts'
import { splitTokens } from '#shared/text/merge/tokens.ts'
import { findDeviations, spoilsOthers } from './deviations.ts'
import type { Cover } from './disputes.ts'
import { locateRows } from './locate.ts'
import { replayRows } from './replay.ts'
import { blockNodes, hasAnyBlockId, revert } from './revert.ts'
import { fieldsOfRow, idsOfLine, serialsIn, fieldWordsIn } from './rows.ts'
import { blocksByIdIn, type Version } from './version.ts'
import { isTotal, type Merge, mergeRow, rowsOfLineage, type WantedRow } from './wanted.ts'

const FORMAT = /^(?:textAlign|indent|page|level|list|fix\w*|columnRole)$/u
/** The 2. or 2、 before a task, which follows from its position. */
const LIST_NUMBER = /(?<=^|[\s；;。])[（(]?\d+[.、．)）](?!\d)/gu
/** The token between two lines or numbered tasks. */
const BREAK = '¶'
const END_OF_TASK = /[；;]?¶/u
/** The writer moves these along with a task. */
const SEPARATORS = `，,、。.；;：:${BREAK}`

/** A block's words, images and formats, without its labelled fields and list numbers. */
const tokensOf = memoizeWeak((node: Node): string[] => {
  if (isImage(node)) return [textOf(node)]
  const formatted = node.runs.flatMap(({ text, marks }) => {
    const { [READ_AS]: _entry, ...formats } = marks === HARD_BREAK ? {} : decodeMarks(marks)
    return encodeMarks(formats) === '' ? [] : `${encodeMarks(formats)} ${text}`
  })
  const attributes = Object.entries(node.attrs).flatMap((pair) => (FORMAT.test(pair[0]) ? pair.join() : []))
  const words = splitTokens(withoutLabelled(ownText(node)).replace(LIST_NUMBER, BREAK) + BREAK)
  return [
    ...words.filter((word) => word.trim() !== ''),
    ...formatted,
    ...attributes,
    ...node.children.flatMap(tokensOf),
  ]
})

/** The tokens of a block that are not among the `ignored` words. A 序号 has none. */
const proseOf = (version: Version, node: Node, ignored: string): string[] =>
  serialsIn(version).has(String(node.attrs['id']))
    ? []
    : tokensOf(node).filter((token) => !ignored.includes(token))

/** A text's prose in its order. Within a block or a table the tasks are sorted, because `hasRows` checks their order. */
const outlineOf = (version: Version, ignored: string): string[] =>
  version.tree.body.flatMap((block) =>
    blockNodes([block])
      .flatMap((node) => proseOf(version, node, ignored).join('').split(END_OF_TASK))
      .filter(Boolean)
      .sort(),
  )

/** The words of these rows' values. The writer may put 900元 into the sentence in one text, and into a label in another. */
const valuesOf = (rows: readonly WantedRow[]): string =>
  rows
    .flatMap(rowsOfLineage)
    .flatMap((row) => [row.sum?.sum.quote, ...fieldsOfRow(row).map((field) => fieldWordsIn(row, field))])
    .join('\n')

const hasRows = (all: readonly WantedRow[], version: Version, rows: readonly WantedRow[]): boolean =>
  !findDeviations(all, version).some(({ wanted, what }) => what !== 'wording' && rows.includes(wanted))

const lettersOf = ({ tree }: Version): string => tree.body.map(textOf).join('\n').replace(LIST_NUMBER, '')

/** Whether each of these blocks has one type in both texts. No row shows that an item was made a heading. */
const haveSameTypes = (a: Version, b: Version, ids: ReadonlySet<string>): boolean =>
  [...ids].every((id) => new Set([a, b].flatMap((one) => blocksByIdIn(one).get(id)?.kind ?? [])).size < 2)

/**
 * Whether a side's edits of some blocks can be replayed exactly: taking them back and replaying them gives that side's
 * rows, its types of block, and its other words in their order. Setting a budget can be replayed, and typing a remark cannot.
 */
export function isReplayable(merge: Merge, cover: Cover, name: Side, { toTheLetter = false } = {}): boolean {
  const { base, [name]: side } = merge.versions
  const alone = new Map(
    merge.all.flatMap((wanted) => {
      const { base: old, [name]: row, isDeleted = false } = wanted
      const lineage = { base: old, ours: row, theirs: old, isDeleted: isDeleted && !row }
      return row || old ? [[wanted, mergeRow(lineage, isTotal(wanted))] as const] : []
    }),
  )
  const [all, rows] = [[...alone.values()], cover.rows.flatMap((wanted) => alone.get(wanted) ?? [])]
  const start = merge.versioner.withBody(side, revert(side.tree.body, base.tree.body, cover.ids))
  const written = replayRows({ ...merge, all }, start, rows)
  // If the replay wrote nothing, even a label that differs was typed.
  const isLiteral =
    toTheLetter ||
    (written === start && !rows.some(isTotal) && ![...cover.ids].some((id) => serialsIn(side).has(id)))
  if (isLiteral && lettersOf(written) !== lettersOf(side)) return false
  if (!haveSameTypes(written, side, cover.ids)) return false
  const totals = valuesOf(rows.filter(isTotal))
  return hasRows(all, written, rows) && sameList(outlineOf(written, totals), outlineOf(side, totals))
}

/** Whether `result` differs from their blocks only by words that we added or removed, and by those in `ignored`. */
function keepsTheirWords(
  { versions }: Merge,
  result: Version,
  ids: Set<string>,
  ignored: string,
  contested: string,
): boolean {
  const tokensIn = (version: Version): Map<string, string[]> =>
    Map.groupBy(
      blockNodes(version.tree.body)
        .filter((node) => hasAnyBlockId(node, ids))
        .flatMap((node) => proseOf(version, node, ignored)),
      String,
    )
  const [texts, written] = [mapVersions(versions, tokensIn), tokensIn(result)]
  return [...texts.theirs.keys(), ...written.keys()].every((token) => {
    const { base, ours, theirs } = mapVersions(texts, (tokens) => tokens.get(token)?.length ?? 0)
    const change = (written.get(token)?.length ?? 0) - theirs
    // A choice may replace a contested row's words, but not remove a clause that both sides kept.
    if (contested.includes(token)) return Math.min(0, ours - base, ours - theirs) <= change
    return Math.min(0, ours - base) <= change && change <= Math.max(0, ours - base)
  })
}

type Leeway = {
  /** The text before the replay. A row elsewhere that deviated there is not the replay's fault, nor is an `excused` one. */
  before: Version
  excused?: readonly WantedRow[]
  /** Words that may come or go, such as the two names of a contested row. */
  words?: string
}

/** Whether a replay gave the cover's rows, spoilt no other row, and neither lost nor invented a word. */
export function isFaithful(merge: Merge, result: Version, { ids, rows }: Cover, leeway: Leeway): boolean {
  const { before, excused = rows, words = '' } = leeway
  const found = locateRows(merge.all, result)
  const blocks = new Set([...ids, ...rows.flatMap((wanted) => idsOfLine(found.get(wanted)))])
  return (
    hasRows(merge.all, result, rows) &&
    !spoilsOthers(merge.all, before, result, excused) &&
    keepsTheirWords(merge, result, blocks, valuesOf(rows) + SEPARATORS, words)
  )
}
