import type * as Y from 'yjs'
import type { Thread } from '#shared/record/threads.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import type { FieldComparison } from './compareFields.ts'
import { fieldChangesOfPatch, type PatchVersions } from './fieldChangesOfPatch.ts'

export type SuggestionOfThread = Pick<Thread, 'anchor' | 'suggestion' | 'base' | 'patch'>

/** A wording's paragraph without and with it. One that was stored without its base is looked for in today's text. */
export function patchVersionsOf(
  doc: Y.Doc,
  { anchor, suggestion, base, patch }: SuggestionOfThread,
): PatchVersions | undefined {
  if (anchor === null || suggestion === undefined) return patch
  const [old, now] = [anchor.before + anchor.quote + anchor.after, anchor.before + suggestion + anchor.after]
  const leaves = base
    ? leavesOf([base.block], base.cell)
    : leavesOf(readTree(doc).body).filter(({ id }) => id === anchor.block)
  for (const words of [old, now]) {
    const leaf = leaves.find(({ text }) => text.includes(words))
    if (leaf === undefined) continue
    const version = (own: string): Node[] => [
      nodeWithText(
        leaf.node,
        leaf.text.replace(words, () => own),
      ),
    ]
    return { cell: leaf.cell, from: version(old), to: version(now) }
  }
  return undefined
}

/** The entry that a suggestion is about, and the fields that it changes. */
export function suggestedFields(
  doc: Y.Doc,
  suggested: SuggestionOfThread,
  comparison: FieldComparison,
): ReturnType<typeof fieldChangesOfPatch> {
  const versions = patchVersionsOf(doc, suggested)
  return versions ? fieldChangesOfPatch(doc, versions, comparison) : { entry: '', fields: [] }
}
