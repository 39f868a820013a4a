import type { Editor } from '@tiptap/core'
import { useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { runOperations } from '../../editor/commands/write.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { walkWords } from './messages.ts'
import { MonthPopover } from '../months/MonthPopover.tsx'
import { BackButton, type MoveTarget, QuestionCard } from './QuestionCard.tsx'
import type { Walk } from './useWalk.ts'
import { Button } from '../../ui/Button.tsx'
import './walk.css'

type WalkCardProps = {
  walk: Walk
  typed: TypedPlanState
  editor: Editor
  /** Render as a bottom sheet, for screens where the panel would cover the text. */
  isSheet: boolean
  onClose: () => void
}

/** 逐条确认: shows the current question and highlights its quote in the text. */
export function WalkCard({ walk, typed, editor, isSheet, onClose }: WalkCardProps) {
  const [target, setTarget] = useState<MoveTarget | null>(null)
  const { current } = walk
  const card = (
    <>
      <section className={isSheet ? 'walk walk-sheet' : 'walk'}>
        {current === null ? (
          <WalkEnd walk={walk} onClose={onClose} />
        ) : (
          <QuestionCard
            walk={walk}
            question={current}
            typed={typed}
            editor={editor}
            onPickMonth={setTarget}
            onClose={onClose}
          />
        )}
      </section>
      {/* Outside the card, so that the popover's key events do not trigger the card's shortcuts. */}
      {target !== null && current !== null && (
        <MonthPopover
          plan={typed.plan}
          anchor={target.anchor}
          name={target.item.task}
          finalFocus={() => target.anchor}
          onClose={() => setTarget(null)}
          onPick={(month) => {
            const entry = { block: target.item.block, kind: 'monthlyItem', index: 0 } as const
            runOperations(editor, [{ type: 'move', entry, months: [month] }])
            walk.settle(current)
          }}
        />
      )}
    </>
  )
  return isSheet ? createPortal(card, document.body) : card
}

function WalkEnd({ walk, onClose }: { walk: Walk; onClose: () => void }) {
  const words = useMessages(walkWords)
  const close = useRef<HTMLButtonElement>(null)
  useEffect(() => close.current?.focus(), [])
  return (
    <div
      className="stack gap-2"
      onKeyDown={(event) => {
        if (event.key === 'Escape') onClose()
        else if (event.key === 'ArrowLeft' && walk.back !== null) walk.back()
        else return
        event.preventDefault()
      }}
    >
      <p role="status">
        {words.allDone} {walk.skipped > 0 && words.skipped(walk.skipped)}
      </p>
      <div className="row walk-others">
        {walk.back !== null && <BackButton back={walk.back} />}
        {walk.skipped > 0 && (
          <Button small onClick={walk.resetSkipped}>
            {words.again}
          </Button>
        )}
        <Button ref={close} variant="primary" small onClick={onClose}>
          {words.close}
        </Button>
      </div>
    </div>
  )
}
