import type * as Y from 'yjs'
import { paragraphNumber } from '#shared/plan/paragraphNumbers.ts'
import type { SuggestionResult } from '../suggestion.ts'
import { createConflict, describe, type Patch } from './conflict.ts'
import { idsOf, type Node, textOf } from './node.ts'
import { patchText } from './patchText.ts'
import { applyChoice } from './resolve.ts'
import { readTree } from './tree.ts'
import { writeTree } from './write.ts'

const descendants = (nodes: readonly Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...descendants(node.children)])

/** A month's heading is stored on its first item. If that was deleted, passes the heading to the next. */
function keepMonthHeading(doc: Y.Doc, before: readonly Node[]): void {
  const tree = readTree(doc)
  const remaining = new Set(tree.body.map(({ attrs }) => attrs['id']))
  const heirs = new Map<unknown, unknown>()
  let lost: Node['attrs'] | undefined
  for (const { attrs } of before) {
    const isKept = remaining.has(attrs['id'])
    if ('monthHeading' in attrs) lost = attrs
    else if (isKept && lost && lost['months'] === attrs['months'])
      heirs.set(attrs['id'], lost['monthHeading'])
    if (isKept) lost = undefined
  }
  if (heirs.size === 0) return
  const body = tree.body.map((node) => {
    const monthHeading = heirs.get(node.attrs['id'])
    return monthHeading === undefined ? node : { ...node, attrs: { ...node.attrs, monthHeading } }
  })
  writeTree(doc, { ...tree, body })
}

/** Removes a block that holds nothing but its number, and renumbers the rest. A cell keeps its paragraph. */
export function removeIfEmpty(doc: Y.Doc, block: string): void {
  const node = readTree(doc).body.find((one) => one.children.length === 0 && idsOf(one).includes(block))
  if (node === undefined || textOf(node).trim() !== (paragraphNumber(textOf(node))?.text.trim() ?? '')) return
  applyPatch(doc, createConflict({ kind: 'text', base: '', ours: '', theirs: '' }, [node]).patch, '')
}

/** Accepts a suggestion that changes whole blocks. It overwrites later edits only if they read `confirmed`. */
export function applyPatch(doc: Y.Doc, patch: Patch, confirmed: string): SuggestionResult {
  const { body } = readTree(doc)
  const ids = new Set((patch.from.length > 0 ? patch.from : patch.to).flatMap(idsOf))
  const blocks =
    patch.cell === null
      ? body.filter((node) => idsOf(node).some((id) => ids.has(id)))
      : descendants(body).flatMap(({ attrs, children }) => (attrs['id'] === patch.cell ? children : []))
  const current = patchText({ from: blocks, to: patch.to }).before
  // The new blocks are there already, possibly in another wording.
  if (patch.from.length === 0 && blocks.length > 0) {
    if (describe(blocks) === describe(patch.to)) return { outcome: 'unchanged' }
    return current === confirmed
      ? applyPatch(doc, { ...patch, from: blocks }, confirmed)
      : { outcome: 'changed', current }
  }
  // The merge would match deleted blocks by their text, which another month may repeat.
  if (patch.from.length > 0 && blocks.length === 0) return { outcome: 'missing' }
  const change = createConflict({ kind: 'text', base: '', ours: '', theirs: '', patch })
  const outcome = applyChoice(doc, change, 'ours', { force: current === confirmed })
  if (outcome === 'applied') keepMonthHeading(doc, body)
  return outcome === 'changed' ? { outcome, current } : { outcome }
}
