/** A word that one side replaced throughout the plan is no edit of the rows that have it. */
import { bareWords } from '#shared/plan/similarity.ts'
import { mapVersions, sameList, textOf, type Versions } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import { blockIn, type Version, type Versioner } from './version.ts'

/** Punctuation counts as replaced only if its width changed. Other punctuation may be that of moved fields. */
const withReplacedWords = (body: Body, replaced: Body): Body =>
  replaced.map((node, index) => {
    const old = body[index] ?? node
    if (old === node) return old
    const [before, after] = [textOf(old), textOf(node)]
    const isConverted = before !== after && before.normalize('NFKC') === after.normalize('NFKC')
    return bareWords(before) === bareWords(after) && !isConverted ? old : node
  })

const valuesOf = (rows: readonly PlanRow[]): string =>
  rows.map(({ cells }) => `${cells.time.replace(/\d{4}/gu, '')} ${cells.owners}`).join()

/** A block in which the new word only makes the reader find more or fewer rows does not count. */
function changesValues(base: Version, replaced: Version): boolean {
  const now = Map.groupBy(rowsIn(replaced), ({ block }) => block)
  return [...Map.groupBy(rowsIn(base), ({ block }) => block)].some(([block, old]) => {
    const rows = now.get(block) ?? []
    return rows.length === old.length && valuesOf(rows) !== valuesOf(old)
  })
}

/** Giving two rows the same new month or owner looks like a replacement, and so does swapping rows that are worded alike. */
function areRowEdits(replaced: Version, { base, ours, theirs }: Versions<Version>): boolean {
  const losesTitle = rowsIn(base).some(({ block, cells: { title } }) => {
    const has = (version: Version): boolean => blockIn(version).get(block)?.text.includes(title) === true
    return has(ours) && has(theirs) && !has(replaced)
  })
  return losesTitle || changesValues(base, replaced)
}

/** `bodies` are the three texts with both sides' replacements. */
export function readVersions(
  versioner: Versioner,
  trees: Versions<Tree>,
  bodies: Versions<Body>,
): Versions<Version> {
  const read = (name: keyof typeof trees): Version =>
    versioner.read({ ...trees[name], body: withReplacedWords(trees[name].body, bodies[name]) })
  const replaced = { base: read('base'), ours: read('ours'), theirs: read('theirs') }
  if (sameList(replaced.base.tree.body, trees.base.body)) return replaced
  const written = mapVersions(trees, versioner.read)
  return areRowEdits(replaced.base, written) ? written : replaced
}
