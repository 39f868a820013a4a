import type { Editor } from '@tiptap/core'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Reading } from '#shared/reading/reader/entries.ts'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { keysLabel, type Shortcut } from '../../lib/shortcuts.ts'
import { type ReadingWords, targetWords } from '../readings/targetWords.ts'
import { entryRefOf, shownReadings } from '../readings/entryRefs.ts'
import { requestFix } from '../readings/fixRequest.ts'
import { changeLevel, moveBlock, moveSection, sectionAt, topLevelPosition } from '../commands/move.ts'
import { drawnMonthWith } from '../commands/retypeMonth.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { conversions } from '../slash/commands.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { blockElementOf } from './blockRects.ts'
import { MenuGroup, MenuItem, MenuSeparator } from '../../ui/Menu.tsx'

type Row = { name: string; keys?: Shortcut; run: (index: number) => unknown }

type BlockMenuProps = {
  editor: Editor
  index: number
  /** The block's index now, or null if it was deleted. */
  currentIndex: () => number | null
  onComment: (heading: BlockId) => void
}

const MAX_LABEL_LENGTH = 24
const truncate = (words: string): string =>
  words.length > MAX_LABEL_LENGTH ? `${words.slice(0, MAX_LABEL_LENGTH)}…` : words

const labelOf = (one: Reading, words: ReadingWords): string =>
  'metric' in one ? `${truncate(one.metric)} ${targetWords(one, words) ?? ''}`.trim() : truncate(one.task)

/** A block's menu: comment on a section, correct, move, change level or kind, delete. */
export function BlockMenu({ editor, index, currentIndex, onComment }: BlockMenuProps) {
  const words = useMessages(editorWords)
  const reading = useMessages(readingWords)
  const { moveMonth } = useMessages(toolbarWords)
  const { doc } = editor.state
  const node = doc.maybeChild(index)
  if (node === null) return null
  const isSection = node.type.name === 'heading' && Number(node.attrs['level']) !== 0
  /** These rows are offered only on a section's heading. */
  const ofSection = (...list: Row[]): Row[] => (isSection ? list : [])
  const moves: Row[] = [
    { name: words.up, keys: 'moveUp', run: (at) => moveBlock(editor, at, -1) },
    { name: words.down, keys: 'moveDown', run: (at) => moveBlock(editor, at, 1) },
  ]
  const id = node.attrs['id'] as BlockId
  if (drawnMonthWith(editor.state, id))
    moves.push({ name: moveMonth, run: () => editor.emit('moveMonth', id) })
  const plan = typedPlanOf(editor.state)?.plan
  const corrections = (plan ? shownReadings(plan, id) : []).map((one, _, all): Row => ({
    name: all.length === 1 ? words.correct : words.correctOf(labelOf(one, reading)),
    run: (at) => {
      const element = blockElementOf(editor, at)
      if (element !== null) requestFix(element, entryRefOf(one, all), null)
    },
  }))
  const comment = ofSection({ name: words.comment, keys: 'comment', run: () => onComment(id) })
  const section = ofSection(
    { name: words.sectionUp, keys: 'sectionUp', run: (at) => moveSection(editor, at, -1) },
    { name: words.sectionDown, keys: 'sectionDown', run: (at) => moveSection(editor, at, 1) },
    { name: words.raise, keys: 'raise', run: (at) => changeLevel(editor, at, -1) },
    { name: words.lower, keys: 'lower', run: (at) => changeLevel(editor, at, 1) },
  )
  const kinds: Row[] = node.isTextblock
    ? conversions().map(({ label, run }) => ({
        name: label,
        run: (at: number) => {
          editor.commands.setTextSelection(topLevelPosition(editor.state.doc, at) + 1)
          run(editor)
        },
      }))
    : []
  const remove = (from: number, count: number): void => {
    const currentDoc = editor.state.doc
    editor.commands.deleteRange({
      from: topLevelPosition(currentDoc, from),
      to: topLevelPosition(currentDoc, from + count),
    })
  }
  const removals: Row[] = [
    { name: words.remove, run: (at) => remove(at, 1) },
    ...ofSection({
      name: words.removeSection,
      run: (at) => remove(at, sectionAt(editor.state.doc, at).count),
    }),
  ]
  const rows = (list: readonly Row[]) =>
    list.map(({ name, keys, run }, rowIndex) => (
      <MenuItem
        // Two goals of a block can have the same label.
        key={`${rowIndex} ${name}`}

        onClick={() => {
          const at = currentIndex()
          if (at !== null) run(at)
        }}
      >
        <span>{name}</span>
        {keys !== undefined && <kbd>{keysLabel(keys)}</kbd>}
      </MenuItem>
    ))
  return (
    <>
      {rows([...comment, ...corrections, ...moves, ...section])}
      <MenuSeparator />
      {kinds.length > 0 && (
        <>
          <MenuGroup label={words.turnInto}>
            <div className="handle-kinds">{rows(kinds)}</div>
          </MenuGroup>
          <MenuSeparator />
        </>
      )}
      {rows(removals)}
    </>
  )
}
