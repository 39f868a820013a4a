import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import { cursorElement, requestEntry } from '../../editor/format/entries.ts'
import { isLong } from '../../editor/layout/longText.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { toolbarWords } from '../../editor/messages/toolbar.ts'
import { HeadingNotice } from '../../editor/months/HeadingNotice.tsx'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { useBeside } from './useBeside.ts'
import './fieldTools.css'

const KINDS = ['goal', 'monthlyItem'] as const

const lastBlock = ({ view }: Editor): Node | null => view.dom.lastElementChild

/** A plan that lacks goals or items. A long one is past its start, and measuring its end would slow typing. */
const isStarting = ({ plan, blocks, front }: TypedPlanState): boolean =>
  !front.summary &&
  (plan.goals.length === 0 || plan.monthly.length === 0) &&
  !isLong(blocks.length) &&
  // A last table's toolbar would cover the buttons.
  blocks.at(-1)?.kind !== 'cell'

function Prompts({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  const ref = useBeside(editor, lastBlock)
  return (
    <div ref={ref} className="row plan-prompts">
      {KINDS.map((kind) => (
        <Button
          key={kind}
          small
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => requestEntry(currentTarget, kind)}
        >
          <span aria-hidden>＋ </span>
          {words.add[kind]}
        </Button>
      ))}
    </div>
  )
}

/** What the sheet offers for writing goals and items. */
export function FieldTools({ editor }: { editor: Editor }): ReactNode {
  const showsPrompts = usePlanSelector(editor, isStarting)
  return (
    <>
      {showsPrompts && <Prompts editor={editor} />}
      <HeadingNotice editor={editor} />
    </>
  )
}

/** 插入 for an editor without the format bar. */
export function InsertMenu({ editor }: { editor: Editor }) {
  const words = { ...useMessages(editorWords), ...useMessages(toolbarWords) }
  return (
    <Menu
      dense
      finalFocus={() => document.querySelector<HTMLElement>('.fix-popup input') ?? editor.view.dom}
      trigger={
        <Button small variant="quiet">
          {words.insert}
        </Button>
      }
    >
      {KINDS.map((kind) => (
        <MenuItem key={kind} onClick={() => requestEntry(cursorElement(editor), kind, { atCursor: true })}>
          {words[kind]}
        </MenuItem>
      ))}
    </Menu>
  )
}
