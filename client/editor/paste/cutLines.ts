/**
 * A line that is cut whole and pasted, or dragged, keeps its block's id, and so its answers and its calendar event
 * (RULES T4). Every kind of paste makes new blocks, so they are recognised by their words afterwards.
 */
import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { type EditorState, Plugin, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { namesItsText } from '#shared/text/passages.ts'
import type * as Y from 'yjs'
import { textMarker } from '../commands/listLines.ts'
import { inlineText, KEEPS_IDS } from '../commands/replaceText.ts'
import { CHANGES_IDS, newBlockId } from '../schema/ids.ts'
import { bindingOf, isLocalEdit } from '../yjs/binding.ts'

/** A block. `from` and `to` are those of its words. */
type Line = { id: unknown; position: number; from: number; to: number; words: string; isCell: boolean }

/** `isVacated` says that its block stayed behind without these words, whatever has been typed there since. */
type CutLine = Pick<Line, 'id' | 'words' | 'isCell'> & { isVacated: boolean }

type Move = [line: Line, id: unknown]

/** The lines on the clipboard, by their words. Each plan has its own, so a paste into another plan finds none. */
const cutIn = memoizeWeak((_doc: Y.Doc) => ({ lines: new Map<string, CutLine[]>() }))

const cutOf = (state: EditorState): ReturnType<typeof cutIn> | undefined => {
  const doc = bindingOf(state)?.doc
  return doc && cutIn(doc)
}

/** Without the number, which changes with the line's place. */
function wordsOf(block: Node): string {
  const text = inlineText(block)
  return text.slice(listMarker(text).length).trim()
}

/** The blocks that a range touches. A list item or a cell is one, with the paragraphs that are directly in it. */
function linesBetween(doc: Node, from: number, to: number): Line[] {
  const lines: Line[] = []
  doc.nodesBetween(from, to, (node, position, parent) => {
    const isHolder = namesItsText(node.type.name)
    if (!isHolder && !(node.isTextblock && parent === doc)) return !node.isTextblock
    const own = isHolder ? node.children.filter((child) => child.isTextblock) : [node]
    const start = position + (isHolder ? 2 : 1)
    lines.push({
      id: node.attrs['id'],
      position,
      from: start + textMarker(own[0] ?? node).length,
      to: own.reduce((end, { nodeSize }) => end + nodeSize, start - 2),
      words: own.map(wordsOf).join('\n').trim(),
      isCell: Boolean(node.type.spec['tableRole']),
    })
    return isHolder
  })
  return lines
}

const linesById = (doc: Node): Map<unknown, Line> =>
  new Map(linesBetween(doc, 0, doc.content.size).map((line) => [line.id, line]))

/** The lines that were selected whole in `before`. */
function takenLines({ doc, selection: { from, to } }: EditorState, after: Node): Map<string, CutLine[]> {
  const left = linesById(after)
  const lines = linesBetween(doc, from, to)
    .filter((line) => line.id && line.words !== '' && from <= line.from && to >= line.to)
    .map(({ id, words, isCell }) => ({ id, words, isCell, isVacated: left.has(id) }))
  return Map.groupBy(lines, ({ words }) => words)
}

/** The lines of each text between the first and the last difference. */
function changedLines(before: Node, after: Node): [Line[], Line[]] {
  const start = before.content.findDiffStart(after.content)
  const end = before.content.findDiffEnd(after.content)
  if (start === null || end === null) return [[], []]
  // Repeated words make the two ends overlap.
  const overlap = Math.max(0, start - Math.min(end.a, end.b))
  return [linesBetween(before, start, end.a + overlap), linesBetween(after, start, end.b + overlap)]
}

/** A cell that stays keeps its id, because its row and column are found by it. */
const hasLeft = (cut: CutLine, holder: Line | undefined): boolean =>
  holder === undefined ||
  (!cut.isCell && (holder.words === '' || (cut.isVacated && !holder.words.includes(cut.words))))

/** Each pasted line with the id of the cut line that it is. */
function cutIds(pasted: readonly Line[], lines: Map<string, CutLine[]>, holders: Map<unknown, Line>): Move[] {
  const used = new Set<CutLine>()
  return pasted.flatMap((line): Move[] => {
    const cut = lines
      .get(line.words)
      ?.find(
        (one) =>
          !used.has(one) &&
          one.isCell === line.isCell &&
          (one.id === line.id || hasLeft(one, holders.get(one.id))),
      )
    if (cut === undefined) return []
    used.add(cut)
    cut.isVacated = false
    return cut.id === line.id ? [] : [[line, cut.id]]
  })
}

/** ProseMirror pastes lines at the start of a block into that block, and pushes its own words into a new one. */
function pushedId(old: readonly Line[], changed: readonly Line[], moves: readonly Move[]): Move[] {
  const taken = new Set([...old.map(({ id }) => id), ...moves.map(([line]) => line.id)])
  const [now, moved] = [
    new Map(changed.map(({ id, words }) => [id, words])),
    new Set(moves.map(([, id]) => id)),
  ]
  for (const { id, words, isCell } of old) {
    if (words === '' || isCell || moved.has(id) || now.get(id)?.includes(words)) continue
    const line = changed.findLast((one) => !taken.has(one.id) && !one.isCell && one.words.endsWith(words))
    if (line) return [[line, id]]
  }
  return []
}

function withIds({ tr }: EditorState, moves: readonly Move[], holders: Map<unknown, Line>): Transaction {
  const vacated = moves.flatMap(([, id]): Move[] => {
    const holder = holders.get(id)
    return holder ? [[holder, newBlockId()]] : []
  })
  const ids = new Map<unknown, unknown>()
  // A vacated block may be filled by the same paste, so the pasted lines come last.
  for (const [line, id] of [...vacated, ...moves]) {
    tr.setNodeAttribute(line.position, 'id', id)
    ids.set(line.id, id)
  }
  return tr.setMeta(KEEPS_IDS, true).setMeta(CHANGES_IDS, ids)
}

function followCut(
  transactions: readonly Transaction[],
  before: EditorState,
  after: EditorState,
): Transaction | null {
  const [first] = transactions
  const cut = before.doc === after.doc ? undefined : cutOf(after)
  if (cut === undefined || first === undefined) return null
  const event: unknown = first.getMeta('uiEvent')
  if (event === 'cut') cut.lines = takenLines(before, after.doc)
  if (event === 'cut' || (event === undefined && cut.lines.size === 0)) return null
  // A drag leaves the clipboard as it is.
  const lines = event === 'drop' ? takenLines(before, after.doc) : cut.lines
  const [old, changed] = changedLines(before.doc, after.doc)
  // An undo has put the words back, or a paste in the same place.
  for (const { id, words } of changed)
    for (const one of lines.get(words) ?? []) if (one.id === id) one.isVacated = false
  // Another id redraws the line, which would end a composition.
  if (!isLocalEdit(first) || first.getMeta('composition') !== undefined) return null
  const inserted = Math.max(...first.steps.map((step) => (step instanceof ReplaceStep ? step.slice.size : 0)))
  const known = new Map(old.map(({ id, words }) => [id, words]))
  const pasted = changed.filter(
    ({ id, words }) => lines.has(words) && words.length <= inserted && known.get(id) !== words,
  )
  if (event === undefined && pasted.length === 0) return null
  const holders = linesById(after.doc)
  const moves = cutIds(pasted, lines, holders)
  if (event !== undefined) moves.push(...pushedId(old, changed, moves))
  return moves.length === 0 ? null : withIds(after, moves, holders)
}

/** Says that a paste rewords a line, as when its date follows another month's heading. */
export function noteReworded(state: EditorState, line: Node, reworded: Node): void {
  const lines = cutOf(state)?.lines
  const own = lines?.get(wordsOf(line)) ?? []
  if (own.length > 0 && !lines?.has(wordsOf(reworded))) lines?.set(wordsOf(reworded), own)
}

export const CutLines = Extension.create({
  name: 'cutLines',
  // Last, so that numbers and month headings are settled as for any other paste.
  priority: 1,
  addProseMirrorPlugins: () => [
    new Plugin({
      appendTransaction: followCut,
      view: (view) => {
        const forget = (): void => cutOf(view.state)?.lines.clear()
        view.dom.addEventListener('copy', forget, true)
        return { destroy: () => view.dom.removeEventListener('copy', forget, true) }
      },
    }),
  ],
})
