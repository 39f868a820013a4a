/** Random editor commands. Each returns its footprint: edits whose footprints do not meet are disjoint. */
import type { Editor } from '@tiptap/core'
import { headingAbove, moveSection, moveSpan } from '../../../client/editor/commands/move.ts'
import { forEachTextBlock, inlineText, replaceText } from '../../../client/editor/commands/replaceText.ts'
import { moveToMonth } from './moveToMonth.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { fullWidthEdits, type TextEdit } from '#shared/text/punctuation.ts'
import { press, type } from './editor.ts'
import { layoutOf, type Place } from './oracle.ts'
import { REPLACEMENTS, type Writer } from './words.ts'

export type Session = {
  writer: Writer
  slots: Map<string, string>
  /** Words of blocks that were split or joined. */
  reshaped: Set<string>
  /** Where most edits go, as a share of the text, so that they meet; null for anywhere. */
  focus: number | null
  /** Adds whole-plan commands, typed lists, and cut and paste. Without them, older seeds keep their histories. */
  isExtended?: boolean
  pasteEdges?: Set<string>
}
type Context = Session & Place & { editor: Editor; places: Place[]; end: number; isTopLevel: boolean }
type Command = (context: Context) => string[] | null

/** The footprint of a change to a block as a whole. */
const shape = (words: readonly string[]): string[] => words.map((word) => `block ${word}`)
const beside = ({ mates, word }: Context, step: number): string[] => [
  word,
  mates[mates.indexOf(word) + step] ?? word,
]

function replace({ writer, slots, word, position, end }: Context): string[] {
  const rival = [...slots].find(([other, slot]) => slot === word && other !== word)?.[0]
  const fresh = /\d/u.test(word) ? writer.figure(word.at(-1)) : writer.word()
  const next = rival !== undefined && writer.between(0, 2) === 0 ? rival : fresh
  slots.set(next, slots.get(word) ?? word)
  type(next, position, end)
  return [word]
}

const setAttribute =
  (name: string, values: readonly string[]): Command =>
  ({ editor: { view, state }, block, writer, mates }) => {
    if (!(name in block.attrs)) return null
    view.dispatch(state.tr.setNodeAttribute(state.selection.$from.before(), name, writer.oneOf(values)))
    return shape(mates)
  }

const addTrack =
  (axis: 'row' | 'column'): Command =>
  ({ editor, cell, writer }) => {
    if (cell === null) return null
    editor.commands[axis === 'row' ? 'addRowAfter' : 'addColumnAfter']()
    const { $from } = editor.state.selection
    const empty: number[] = []
    $from.node(1).descendants((node, offset) => {
      const position = $from.start(1) + offset + 1
      if (
        node.isTextblock &&
        editor.state.doc.resolve(position).index(axis === 'row' ? 1 : 2) === cell[axis] + 1
      )
        empty.unshift(position)
    })
    for (const position of empty) type(writer.word(), position)
    return [axis === 'row' ? 'new row or deleted column' : 'new column or deleted row']
  }

const deleteTrack =
  (axis: 'row' | 'column'): Command =>
  ({ editor, cell, places }) => {
    if (cell === null || !editor.commands[axis === 'row' ? 'deleteRow' : 'deleteColumn']()) return null
    const words = places.filter((place) => place.cell?.[axis] === cell[axis]).map(({ word }) => word)
    return [
      ...words,
      ...shape(words),
      axis === 'row' ? 'new column or deleted row' : 'new row or deleted column',
    ]
  }

const COMMANDS: Record<string, Command> = {
  replace,
  insert: (context) => {
    type(context.writer.word(), context.position)
    return beside(context, -1)
  },
  addClause: (context) => {
    type(`，${context.writer.clause()}`, context.end)
    return beside(context, 1)
  },
  deleteWord: ({ word, mates, position, end }) => {
    if (mates.length === 1) return null
    type('', position, end)
    return [word]
  },
  deleteRange: ({ editor, places, position, writer, isTopLevel, reshaped }) => {
    const range = places.filter((place) => place.position >= position).slice(0, writer.between(3, 5))
    const last = range.at(-1)
    if (
      !isTopLevel ||
      last === undefined ||
      range.some((place) => editor.state.doc.resolve(place.position).depth > 1)
    )
      return null
    editor.commands.deleteRange({ from: position, to: last.position })
    const joined = range[0]?.mates === last.mates ? [] : range.flatMap(({ mates }) => mates)
    for (const word of joined) reshaped.add(word)
    return [...range.slice(0, -1).map(({ word }) => word), ...shape(joined)]
  },
  bold: ({ editor, position, end }) =>
    editor.chain().setTextSelection({ from: position, to: end }).toggleBold().run() ? [] : null,
  split: ({ position, mates, reshaped }) => {
    press('Enter', position)
    for (const word of mates) reshaped.add(word)
    return []
  },
  join: ({ editor, mates, places, reshaped }) => {
    const { $from } = editor.state.selection
    const above = editor.state.doc.resolve($from.before()).nodeBefore
    if (!above?.isTextblock) return null
    press('Backspace', $from.start())
    const words = [...mates, ...(places.find(({ block }) => block === above)?.mates ?? [])]
    for (const word of words) reshaped.add(word)
    return shape(words)
  },
  addBlock: ({ editor, writer, cell, mates }) => {
    press('Enter', editor.state.selection.$from.end())
    type(writer.sentence(), editor.state.selection.from)
    return cell === null ? [] : shape(mates)
  },
  deleteBlock: ({ editor: { view, state }, mates, isTopLevel }) => {
    if (!isTopLevel) return null
    view.dispatch(state.tr.delete(state.selection.$from.before(), state.selection.$from.after()))
    return [...mates, ...shape(mates)]
  },
  convert: ({ editor, writer, mates, isTopLevel }) =>
    isTopLevel && editor.commands.setNode(writer.oneOf(['paragraph', 'goal', 'heading']))
      ? shape(mates)
      : null,
  toggleList: ({ editor, mates, cell }) =>
    cell === null && editor.commands.toggleBulletList() ? shape(mates) : null,
  indent: ({ editor, mates }) => (editor.commands.sinkListItem('listItem') ? shape(mates) : null),
  moveBlock: ({ editor, writer, places }) => {
    const {
      doc,
      selection: { $from },
    } = editor.state
    const words = places
      .filter(({ position }) => position > $from.before(1) && position < $from.after(1))
      .map(({ word }) => word)
    return moveSpan(editor, { first: $from.index(0), count: 1 }, writer.between(0, doc.childCount))
      ? shape(words)
      : null
  },
  moveSection: ({ editor, writer }) => {
    const heading = headingAbove(editor.state.doc, editor.state.selection.$from.index(0))
    return moveSection(editor, heading, writer.oneOf([-1, 1] as const)) ? ['section order'] : null
  },
  month: ({ editor, writer, block, mates, isTopLevel }) =>
    isTopLevel &&
    moveToMonth(editor, BlockId.catch(BlockId.parse('none')).parse(block.attrs['id']), [writer.between(2, 7)])
      ? shape(mates)
      : null,
  align: setAttribute('textAlign', ['center', 'right']),
  correct: setAttribute('fixOwners', ['{"owners":["王强"]}', '{"owners":["赵敏"]}']),
  addRow: addTrack('row'),
  addColumn: addTrack('column'),
  deleteRow: deleteTrack('row'),
  deleteColumn: deleteTrack('column'),
}
const WEIGHTED = [
  ...Object.keys(COMMANDS),
  ...'replace replace replace replace insert insert deleteWord split join month'.split(' '),
]

function editEverywhere(editor: Editor, editsIn: (text: string) => TextEdit[]): string[] {
  const edits: TextEdit[] = []
  forEachTextBlock(editor.state.doc, (block, start) => {
    for (const { from, to, text } of editsIn(inlineText(block)))
      edits.push({ from: start + from, to: start + to, text })
  })
  replaceText(editor, edits)
  return []
}

const EXTENDED_COMMANDS: Record<string, Command> = {
  ...COMMANDS,
  replaceAll: ({ editor, writer }) => {
    const [word, text] = writer.oneOf(Object.entries(REPLACEMENTS))
    return editEverywhere(editor, (block) =>
      Array.from(block.matchAll(new RegExp(word, 'gu')), ({ index }) => ({
        from: index,
        to: index + word.length,
        text,
      })),
    )
  },
  fullWidth: ({ editor }) => editEverywhere(editor, fullWidthEdits),
  addNumbered: ({ editor, places, writer }) => {
    const numbered = places.filter(
      ({ block }) => block.type.name === 'paragraph' && /^\d+、/u.test(block.textContent),
    )
    if (numbered.length === 0) return null
    press('Enter', editor.state.doc.resolve(writer.oneOf(numbered).position).end())
    type(writer.sentence(), editor.state.selection.from)
    return []
  },
  /** Moves the rest of a block, from this word on, behind a word of another block. */
  cutAndPaste: ({
    editor: { view, state },
    places,
    position,
    writer,
    mates,
    word,
    cell,
    reshaped,
    pasteEdges,
  }) => {
    const target = writer.oneOf(places)
    const moved = mates.slice(mates.indexOf(word))
    if (target.mates === mates || cell !== null || target.cell !== null || moved.length < 3) return null
    const end = state.selection.$from.end()
    const tr = state.tr.delete(position, end)
    const place = tr.mapping.map(target.position + target.word.length)
    view.dispatch(tr)
    view.dispatch(view.state.tr.insert(place, state.doc.slice(position, end).content))
    for (const one of [...mates, ...target.mates]) reshaped.add(one)
    pasteEdges?.add(word).add(target.word)
    return [...moved, target.word, ...shape([...mates, ...target.mates])]
  },
}
const EXTENDED_WEIGHTED = [
  ...WEIGHTED,
  ...'replaceAll replaceAll replaceAll fullWidth fullWidth addNumbered addNumbered addNumbered cutAndPaste cutAndPaste'.split(
    ' ',
  ),
]

export type Made = { name: string; footprint: string[] }

export function randomEdit(editor: Editor, session: Session): Made {
  const { writer, focus } = session
  for (;;) {
    const { places } = layoutOf(editor.state.doc)
    const near =
      focus !== null && writer.between(0, 3) > 0
        ? Math.floor(focus * places.length) + writer.between(-8, 8)
        : -1
    const place = places[near] ?? writer.oneOf(places)
    const name = writer.oneOf(session.isExtended ? EXTENDED_WEIGHTED : WEIGHTED)
    editor.commands.setTextSelection(place.position)
    const isTopLevel = editor.state.selection.$from.depth === 1
    const { doc } = editor.state
    const footprint = EXTENDED_COMMANDS[name]?.({
      ...session,
      ...place,
      editor,
      places,
      isTopLevel,
      end: place.position + place.word.length,
    })
    if (editor.state.doc !== doc)
      return { name: `${name} ${place.word}`, footprint: footprint ?? shape(place.mates) }
  }
}
