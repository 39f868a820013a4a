/** Two people who number or punctuate a list differently disagree once, and not once for each item. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { NODES } from '../../schema.ts'
import { type Conflict, describe } from './conflict.ts'
import { at, idsOf, type Node } from '../node.ts'

/** The number or bullet that a text starts with, or ''. */
export const leadingMarker = (text: string): string =>
  typedNumber(text)?.text ??
  /^(?:[一二三四五六七八九十]是|第[一二三四五六七八九十]+[，,、]|[-*+#•·●■◆★—]|[A-Za-z][.、)])/u.exec(
    text,
  )?.[0] ??
  ''

const hasWords = (text: string): boolean => /[\p{L}\p{N}\n]/u.test(text)

/** Which end of a block a conflict is at, if it is only about a number or punctuation there. */
function edgeOf({ kind, base, ours, theirs, before, after, patch }: Conflict): 'start' | 'end' | null {
  if (kind !== 'text' || patch.cell !== null || patch.from.length !== 1 || patch.to.length !== 1) return null
  const versions = [base, ours, theirs]
  const isLabel = (text: string): boolean =>
    !hasWords((before + text).slice(leadingMarker(before + text + after).length))
  if (after !== '' && versions.every(isLabel)) return 'start'
  return after === '' && !versions.some(hasWords) ? 'end' : null
}

function combine(conflicts: readonly Conflict[]): Conflict {
  const first = at(conflicts, 0)
  if (conflicts.length === 1) return first
  const [from, to] = [
    conflicts.flatMap(({ patch }) => patch.from),
    conflicts.flatMap(({ patch }) => patch.to),
  ]
  const base = conflicts.map(({ before, base: old, theirs, after, patch }) => {
    const text = describe(patch.from)
    const start = after === '' ? text.length - theirs.length : before.length
    return text.slice(0, start) + old + text.slice(start + theirs.length)
  })
  const versions = { base: base.join('\n'), ours: describe(to), theirs: describe(from) }
  return { ...first, ...versions, before: '', after: '', patch: { ...first.patch, from, to } }
}

/** Joins the conflicts that are at the same end of blocks of one section of `body`. */
export function joinListConflicts(conflicts: readonly Conflict[], body: readonly Node[]): Conflict[] {
  const sections = new Map<string | null, number>()
  let section = 0
  for (const node of body) {
    if (node.type === NODES.heading) section++
    // The headings are a list of their own.
    for (const id of idsOf(node)) sections.set(id, node.type === NODES.heading ? -1 : section)
  }
  const groups = Map.groupBy(conflicts, (conflict) => {
    const edge = edgeOf(conflict)
    return edge === null ? conflict : `${edge} ${sections.get(conflict.block)}`
  })
  return [...groups.values()].map(combine)
}
