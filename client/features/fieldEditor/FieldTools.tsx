import type { Editor, EditorEvents } from '@tiptap/core'
import { CircleAlert, ListChecks } from 'lucide-react'
import { type ComponentType, type CSSProperties, type ReactNode, useEffect, useRef } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { FIELDS_OF } from '#shared/reading/reader/entries.ts'
import { NODES } from '#shared/text/schema.ts'
import { depthOfBlock } from '../../editor/commands/passages.ts'
import { cursorElement, requestEntry } from '../../editor/format/entries.ts'
import { isLong } from '../../editor/layout/longText.ts'
import { editorWords } from '../../editor/messages/editor.ts'
import { toolbarWords } from '../../editor/messages/toolbar.ts'
import { HeadingNotice } from '../../editor/months/HeadingNotice.tsx'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import { type EntryRef, requestFix } from '../../editor/readings/fixRequest.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import { typedFieldWords } from '../../editor/readings/targetWords.ts'
import { typedBlock, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { useKeyboardHeight } from '../../ui/useKeyboardHeight.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { ariaKeys } from '../../lib/shortcuts.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { formatField } from './fieldWords.ts'
import { fieldFormWords } from './messages.ts'
import { useLineAtCursor } from './useLineAtCursor.ts'
import './fieldTools.css'

const KINDS = ['goal', 'monthlyItem'] as const

function cursorLine({ view, state }: Editor): Node | null {
  const depth = depthOfBlock(state)
  return depth === 0 ? null : view.nodeDOM(state.selection.$from.before(depth))
}
const lastBlock = ({ view }: Editor): Node | null => view.dom.lastElementChild

/** Gives an element on the sheet the place of a block, as CSS variables. */
function useBeside(editor: Editor, blockOf: (editor: Editor) => Node | null) {
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const [element, sheet] = [ref.current, editor.view.dom.closest('.sheet')]
    if (element === null || sheet === null) return undefined
    let frame = 0
    const later = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(measure)
    }
    const sizes = new ResizeObserver(later)
    let measured: Element | undefined
    const measure = (): void => {
      const block = editor.isDestroyed ? null : blockOf(editor)
      if (!(block instanceof Element)) return
      if (block !== measured) {
        if (measured !== undefined) sizes.unobserve(measured)
        sizes.observe(block)
        measured = block
      }
      const [own, page] = [block.getBoundingClientRect(), sheet.getBoundingClientRect()]
      element.style.setProperty('--top', `${own.top - page.top}px`)
      element.style.setProperty('--bottom', `${own.bottom - page.top}px`)
    }
    measure()
    // The sheet's size misses a short text, which has a minimum height. For typing in the block, its own size is enough.
    const onUpdate = ({ transaction }: EditorEvents['update']): void => {
      const typed = typedBlock(transaction)
      if (typed === null || editor.view.nodeDOM(typed.position) !== measured) later()
    }
    sizes.observe(sheet)
    editor.on('update', onUpdate)
    return () => {
      cancelAnimationFrame(frame)
      sizes.disconnect()
      editor.off('update', onUpdate)
    }
  }, [editor, blockOf])
  return ref
}

/** The way into the fields of the entry at the cursor. */
function BlockFields({ editor, entry }: { editor: Editor; entry: EntryRef }) {
  const words = useMessages(fieldFormWords)
  const { doubt, list } = useMessages(readingWords)
  // Plain values, so that typing renders nothing until one changes.
  const values = usePlanSelector(editor, ({ plan }) => {
    const reading = readingAt(plan, entry)
    if (reading === undefined) return ''
    const read = FIELDS_OF[entry.kind].map(
      (name) => typedFieldWords(reading, name) ?? formatField(name, reading, plan.lang),
    )
    return list([...new Set([...read, reading.doubt ? doubt : ''].filter(Boolean))])
  })
  const isOpen = usePlanSelector(editor, ({ plan }) => {
    const reading = readingAt(plan, entry)
    return reading !== undefined && (reading.doubt !== null || ('pending' in reading && reading.pending))
  })
  const label = words.change(words.fields, values || words.none)
  return (
    <button
      type="button"
      className="block-fields"
      data-open={isOpen}
      title={label}
      aria-label={label}
      aria-haspopup="dialog"
      aria-keyshortcuts={ariaKeys('blockMenu')}
      // The text keeps the focus, which a phone needs to go on showing this.
      onMouseDown={(event) => event.preventDefault()}
      onClick={({ currentTarget }) => requestFix(currentTarget, entry, null)}
    >
      {isOpen ? <CircleAlert size={16} aria-hidden /> : <ListChecks size={16} aria-hidden />}
    </button>
  )
}

/** The buttons of the cursor's line: in the margin beside it, or above a phone's keyboard. */
function LineButtons({ editor, children }: { editor: Editor; children: ReactNode }) {
  const ref = useBeside(editor, cursorLine)
  const keyboard = useKeyboardHeight()
  return (
    <div
      ref={ref}
      className="line-buttons"
      data-heading={editor.state.selection.$from.parent.type.name === NODES.heading}
      style={{ '--keyboard': `${keyboard}px` } as CSSProperties}
    >
      {children}
    </div>
  )
}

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

type Props = { editor: Editor; LineButton: ComponentType<{ editor: Editor; block: BlockId }> }

/** What the sheet offers for writing goals and items. */
export function FieldTools({ editor, LineButton }: Props) {
  const { block, entry } = useLineAtCursor(editor)
  const showsPrompts = usePlanSelector(editor, isStarting)
  return (
    <>
      {block && (
        <LineButtons key={block} editor={editor}>
          <LineButton editor={editor} block={block} />
          {entry && <BlockFields editor={editor} entry={entry} />}
        </LineButtons>
      )}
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
