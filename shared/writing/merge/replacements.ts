/** If Anna replaces 职工 by 教职工 throughout, she has renamed no row. So the rows are read with that replacement in all versions. */
import { bareWords } from '#shared/plan/compare/similarity.ts'
import { mapVersions, sameList, textOf, type Versions } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { type VersionedRow, rowsIn } from './rows.ts'
import { blocksByIdIn, type Version, type Versioner } from './version.ts'

/** Takes the blocks of `replaced` that have other words, or ， for a comma. Other new punctuation may only come from moved labels. */
const withReplacedWords = (body: Body, replaced: Body): Body =>
  replaced.map((node, index) => {
    const old = body[index] ?? node
    if (old === node) return old
    const [before, after] = [textOf(old), textOf(node)]
    const isConverted = before !== after && before.normalize('NFKC') === after.normalize('NFKC')
    return bareWords(before) === bareWords(after) && !isConverted ? old : node
  })

const valuesOf = (rows: readonly VersionedRow[]): string =>
  rows.map(({ cells }) => `${cells.time.replace(/\d{4}/gu, '')} ${cells.owners}`).join()

/** Whether a replacement gave rows other times or owners, as 5月 → 6月 does. */
function changesValues(base: Version, replaced: Version): boolean {
  const now = Map.groupBy(rowsIn(replaced), ({ block }) => block)
  return [...Map.groupBy(rowsIn(base), ({ block }) => block)].some(([block, old]) => {
    const rows = now.get(block) ?? []
    return rows.length === old.length && valuesOf(rows) !== valuesOf(old)
  })
}

/** Whether what looks like a replacement is edits of rows: two tasks that got one new owner, or that changed places. */
function areRowEdits(replaced: Version, { base, ours, theirs }: Versions<Version>): boolean {
  const losesTitle = rowsIn(base).some(({ block, cells: { title } }) => {
    const has = (version: Version): boolean => blocksByIdIn(version).get(block)?.text.includes(title) === true
    return has(ours) && has(theirs) && !has(replaced)
  })
  return losesTitle || changesValues(base, replaced)
}

/** `bodies` are the three texts with both sides' replacements. */
export function readMergeVersions(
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
