import type { Editor } from '@tiptap/core'
import { useMemo } from 'react'
import { canMakeBlock } from '#shared/plan/block.ts'
import { multiTaskBlocks } from '#shared/reading/reader/questions.ts'
import { makeBlock } from '../../editor/commands/makeBlock.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { requestFix } from '../../editor/readings/fixRequest.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { tableWords } from './messages.ts'
import { anchorOnRow } from './rowNotes.ts'
import type { ShownRow } from './rows.ts'

type RowMenuProps = {
  row: ShownRow
  anchor: HTMLElement
  typed: TypedPlanState
  /** Null for a reader. */
  editor: Editor | null
  /** Undefined if the user may not comment. */
  commenting: Commenting | undefined
  onClose: () => void
}

function isConvertible({ block, kind, entry }: ShownRow, { plan, blocks }: TypedPlanState): boolean {
  if (entry?.source !== 'prose' || !canMakeBlock(blocks.find(({ id }) => id === block))) return false
  return kind === 'goal' || !multiTaskBlocks(plan).has(block)
}

/** All rows share one menu. */
export function RowMenu({ row, anchor, typed, editor, commenting, onClose }: RowMenuProps) {
  const words = useMessages(tableWords)
  const anchorRef = useMemo(() => ({ current: anchor }), [anchor])
  const { block, kind, index, span } = row
  const comment = (): void => {
    const place = commenting && anchorOnRow(commenting.doc, row)
    if (place) commenting.begin(place)
  }
  return (
    <Menu
      open
      dense
      anchor={anchorRef}
      aria-label={words.more(row.cells.title)}
      // A form that an item opened keeps the focus.
      finalFocus={() => !document.activeElement?.closest('form') && anchor}
      onOpenChange={(isOpen) => !isOpen && onClose()}
    >
      {commenting && <MenuItem onClick={comment}>{words.comment}</MenuItem>}
      {editor && (
        <MenuItem onClick={() => requestFix(anchor, { block, kind, index, ...(span && { span }) }, null)}>
          {words.allFields}
        </MenuItem>
      )}
      {editor && isConvertible(row, typed) && (
        <MenuItem onClick={() => asOneUndo(editor, () => makeBlock(editor, block, kind))}>
          {words.convert[kind]}
        </MenuItem>
      )}
    </Menu>
  )
}
