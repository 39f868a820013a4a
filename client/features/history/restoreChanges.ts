import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import type { Change } from '#shared/plan/difference.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { restoreBlocks } from '#shared/text/merge/restore.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { editDirectly } from '../../editor/yjs/restoreText.ts'

/** `changed`: somebody edited the place after it was shown. Only `restored` writes anything. */
export type RestoreOutcome = 'restored' | 'changed' | 'missing'

/** Takes back changes that were made since `earlier`, as one undoable edit. */
export function restoreChanges(
  editor: Editor,
  doc: Y.Doc,
  earlier: Y.Doc,
  changes: readonly Change[],
): RestoreOutcome {
  const texts = new Map(blocksWithImages(doc).map(({ id, text }) => [id, text]))
  const isOutdated = (change: Change): boolean =>
    change.kind === 'removed' ? texts.has(change.before.id) : texts.get(change.after.id) !== change.after.text
  if (changes.some(isOutdated)) return 'changed'
  const restores = changes.flatMap((change) =>
    change.kind === 'added'
      ? []
      : {
          before: change.before.id,
          after: change.kind === 'removed' ? null : change.after.id,
          moved: change.kind === 'changed' && change.moved,
        },
  )
  const tree = readTree(doc)
  const body = restoreBlocks(readTree(earlier).body, tree.body, restores)
  if (body === null) return 'missing'
  editDirectly(editor, doc, () => writeTree(doc, { ...tree, body }))
  return 'restored'
}
