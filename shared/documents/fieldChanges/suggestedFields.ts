import type * as Y from 'yjs'
import type { Thread } from '#shared/record/threads.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { withText } from '#shared/text/merge/applying/withText.ts'
import type { Node } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import type { Comparison } from './compareFields.ts'
import { readVersions, type Versions } from './readVersions.ts'

export type Suggested = Pick<Thread, 'anchor' | 'suggestion' | 'base' | 'patch'>

/** A wording's paragraph without and with it. One that was stored without its base is looked for in today's text. */
export function versionsOf(doc: Y.Doc, { anchor, suggestion, base, patch }: Suggested): Versions | undefined {
  if (anchor === null || suggestion === undefined) return patch
  const [old, now] = [anchor.before + anchor.quote + anchor.after, anchor.before + suggestion + anchor.after]
  const leaves = base
    ? leavesOf([base.block], base.cell)
    : leavesOf(readTree(doc).body).filter(({ id }) => id === anchor.block)
  for (const words of [old, now]) {
    const leaf = leaves.find(({ text }) => text.includes(words))
    if (leaf === undefined) continue
    const version = (own: string): Node[] => [
      withText(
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
  suggested: Suggested,
  comparison: Comparison,
): ReturnType<typeof readVersions> {
  const versions = versionsOf(doc, suggested)
  return versions ? readVersions(doc, versions, comparison) : { entry: '', fields: [] }
}
