/** Tells whether a side's edits of some blocks are table edits, which the writer can make again on another text. */
import { withoutLabelled } from '#shared/plan/fields.ts'
import { READ_AS } from '#shared/plan/readAs.ts'
import { decodeMarks, encodeMarks } from '#shared/text/merge/marks.ts'
import { HARD_BREAK, isImage, type Node, ownText, type Side, textOf } from '#shared/text/merge/node.ts'
import { type Body, isHeading } from '#shared/text/merge/outline.ts'
import { splitTokens } from '#shared/text/merge/tokens.ts'
import { findDeviations } from './deviations.ts'
import { locate } from './locate.ts'
import { replay } from './replay.ts'
import { blockIdsOf, revert } from './revert.ts'
import { fieldsOf, type PlanRow, sentenceIn, serialsIn, wordsIn } from './rows.ts'
import { blockIn, type Version, type Versioner } from './version.ts'
import { isTotal, resolve, type Wanted } from './wanted.ts'

const FORMAT = /^(?:textAlign|indent|page|level|list|fix\w*|columnRole)$/u
/** The 2. or 2、 before a task, which follows from its position. */
const LIST_NUMBER = /(?<=^|[\s；;。])[（(]?\d+[.、．)）](?!\d)/gu

/** A block's words, its formatted words, its images and its own formats. */
function tokensOf(node: Node, skipped: ReadonlySet<string>): string[] {
  if (isImage(node)) return [textOf(node)]
  if (skipped.has(String(node.attrs['id']))) return []
  const formatted = node.runs.flatMap(({ text, marks }) => {
    const { [READ_AS]: _entry, ...formats } = marks === HARD_BREAK ? {} : decodeMarks(marks)
    return encodeMarks(formats) === '' ? [] : `${encodeMarks(formats)} ${text}`
  })
  const attributes = Object.entries(node.attrs).flatMap((pair) =>
    FORMAT.test(pair[0]) ? JSON.stringify(pair) : [],
  )
  const words = splitTokens(withoutLabelled(ownText(node)).replace(LIST_NUMBER, ''))
  const inner = node.children.flatMap((child) => tokensOf(child, skipped))
  return [...words.filter((word) => /[\p{L}\p{N}]/u.test(word)), ...formatted, ...attributes, ...inner]
}

/** How much more often `a` has each token than `b`. */
function surplus(a: Version, b: Version): Map<string, number> {
  const counts = new Map<string, number>()
  for (const [own, other, step] of [
    [a, b, 1],
    [b, a, -1],
  ] as const) {
    const common = new Set(other.tree.body)
    for (const node of own.tree.body.filter((one) => !common.has(one)))
      for (const token of tokensOf(node, serialsIn(own))) counts.set(token, (counts.get(token) ?? 0) + step)
  }
  return counts
}

const headingAbove = (body: Body, id: string): string => {
  const index = body.findIndex((node) => blockIdsOf(node).includes(id))
  return (
    body
      .slice(0, index + 1)
      .filter(isHeading)
      .map(textOf)
      .at(-1) ?? ''
  )
}

/** The writer puts a row into a cell of its choice, but a sentence that was typed into a paragraph belongs there. */
function isInPlace(own: PlanRow, written: PlanRow | undefined): boolean {
  if (written === undefined) return true
  const [was, now] = [own, written].map(({ version, block }) => blockIn(version).get(block))
  const [above, nowAbove] = [own, written].map(({ version, block }) => headingAbove(version.tree.body, block))
  return (
    was?.kind === now?.kind &&
    above === nowAbove &&
    (was?.id === now?.id || was?.kind === 'cell' || own.kind === 'cost')
  )
}

const wordsOf = ({ tree }: Version): string => tree.body.map(textOf).join('\n').replace(LIST_NUMBER, '')

/**
 * Takes the side's edits of these blocks back, and writes its rows again. They are table edits if that gives the same
 * words, apart from those of the values, which may stand in a label or in the sentence unless it is to be `exactly`.
 */
export function areTableEdits(
  versioner: Versioner,
  { base, side, name }: { base: Version; side: Version; name: Side },
  all: readonly Wanted[],
  { ids, rows }: { ids: ReadonlySet<string>; rows: readonly Wanted[] },
  { exactly = false } = {},
): boolean {
  const start = versioner.withBody(side, revert(side.tree.body, base.tree.body, ids))
  const alone = new Map(
    all.flatMap((wanted) => {
      const { base: old, [name]: row, isDeleted = false } = wanted
      const lineage = { base: old, ours: row, theirs: old, isDeleted: isDeleted && !row }
      return row || old ? [[wanted, resolve(lineage, isTotal(wanted))] as const] : []
    }),
  )
  const [own, scope] = [[...alone.values()], rows.flatMap((wanted) => alone.get(wanted) ?? [])]
  const written = replay(versioner, start, own, new Set(scope))
  if (exactly && wordsOf(written) !== wordsOf(side)) return false
  // If no row changed, then only a total or a number may have.
  const isDerived = (id: string): boolean =>
    serialsIn(side).has(id) || scope.some((one) => one.ours?.block === id && isTotal(one))
  const [typed, reverted] = [side, start].map(
    (one) => (id: string) => blockIn(one).get(id)?.text.replace(LIST_NUMBER, ''),
  )
  if (written === start && [...ids].some((id) => typed?.(id) !== reverted?.(id) && !isDerived(id)))
    return false
  if (findDeviations(own, written).some(({ wanted, what }) => scope.includes(wanted) && what !== 'wording'))
    return false
  const found = locate(own, written)
  if (!scope.every((one) => one.ours === undefined || isInPlace(one.ours, found.get(one)))) return false

  const versions = scope.flatMap(({ base: old, ours }) => [old ?? [], ours ?? []].flat())
  const values = versions
    .flatMap((row) => [row.sum?.sum.quote, ...fieldsOf(row).map((field) => wordsIn(row, field))])
    .join('\n')
  const sentences = versions.map((row) => sentenceIn(row).words).join('\n')
  // The writer may leave words around a value that the side's own steps removed: 由…负责.
  return [...surplus(side, written)].every(
    ([token, count]) => count === 0 || values.includes(token) || (count < 0 && sentences.includes(token)),
  )
}
