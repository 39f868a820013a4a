import type { Editor } from '@tiptap/core'
import { useMemo, useRef } from 'react'
import { canMakeBlock } from '#shared/plan/block.ts'
import { multiTaskBlocks } from '#shared/reading/reader/questions.ts'
import { cursorElement } from '../../editor/format/entries.ts'
import { makeBlock } from '../../editor/commands/makeBlock.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import type { FixRequest } from '../../editor/readings/fixRequest.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { Popover, PopoverClose, PopoverTitle } from '../../ui/Popover.tsx'
import { readingsOfBlock } from './automatic.ts'
import { FieldsForm } from './FieldsForm.tsx'
import { focusAfter, type Origin } from './focusAfter.ts'
import { fixWords } from './messages.ts'
import { entryFor } from './saveFields.ts'
import './fix.css'

type FixPopoverProps = {
  request: FixRequest
  origin: Origin
  typed: TypedPlanState
  editor: Editor
  journal: Journal
  isWordsOnly: boolean
  onClose: (isSaved: boolean) => void
}

/** The fields of a goal or an item, anchored to what was clicked. A bottom sheet on phones. */
export function FixPopover({
  request,
  origin,
  typed,
  editor,
  journal,
  isWordsOnly,
  onClose,
}: FixPopoverProps) {
  const kinds = useMessages(editorWords)
  const popup = useRef<HTMLDivElement>(null)
  const form = useRef<HTMLFormElement>(null)
  const { goals } = readingsOfBlock(typed.plan, request.block)
  // The goal that was clicked may have been deleted meanwhile.
  const isThere = request.goal < goals.length
  const asked = useMemo(() => (isThere ? request : { ...request, goal: 0 }), [request, isThere])
  const entry = entryFor(editor, asked)
  const field = (name: string | null) =>
    popup.current?.querySelector<HTMLElement>(`[data-fix="${name}"]:enabled`)
  return (
    <Popover
      sheet
      sticky
      anchor={request.anchor}
      align={origin === 'text' ? 'start' : 'end'}
      onClose={(reason) => {
        // A click elsewhere keeps what was typed.
        if (reason === 'outside-press' && form.current?.dataset['changed'] === 'true')
          form.current.requestSubmit()
        else onClose(false)
      }}
      ref={popup}
      className="fix-popup"
      initialFocus={() => !request.keepsCursor && (field(request.field) ?? field('what') ?? true)}
      finalFocus={() => focusAfter(request, origin, editor)}
    >
      <PopoverTitle>{kinds[entry?.kind ?? (goals.length > 0 ? 'goal' : 'monthlyItem')]}</PopoverTitle>
      {entry === null ? (
        <Prose request={request} typed={typed} editor={editor} />
      ) : (
        <FieldsForm
          {...{ editor, entry, typed, journal }}
          ref={form}
          request={asked}
          startsMisread={isWordsOnly ? null : origin === 'walk'}
          onSaved={() => {
            if (request.adding) cursorElement(editor).scrollIntoView({ block: 'nearest' })
            onClose(true)
          }}
        />
      )}
    </Popover>
  )
}

/** What was found in running text has fields once its paragraph is a goal or an item. */
function Prose({ request, typed, editor }: Pick<FixPopoverProps, 'request' | 'typed' | 'editor'>) {
  const words = useMessages(fixWords)
  const common = useMessages(commonWords)
  const block = typed.blocks.find(({ id }) => id === request.block)
  const { goal, item } = readingsOfBlock(typed.plan, request.block)
  if (block === undefined || (goal === undefined && item === undefined)) return <p>{words.gone}</p>
  if (!canMakeBlock(block)) return <p>{words.cannot}</p>
  const kind = goal === undefined ? 'monthlyItem' : 'goal'
  if (kind === 'monthlyItem' && multiTaskBlocks(typed.plan).has(block.id)) return <p>{words.several}</p>
  return (
    <>
      <p>{words.prose}</p>
      <div className="dialog-footer fix-actions">
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button variant="primary" small onClick={() => makeBlock(editor, block.id, kind)}>
          {kind === 'goal' ? words.makeGoal : words.makeItem}
        </Button>
      </div>
    </>
  )
}
