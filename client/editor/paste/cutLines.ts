/**
 * A line that is cut whole and pasted, or dragged, keeps its block's id, and so its answers and its calendar event
 * (RULES T4). Every kind of paste makes new blocks, so they are recognised by their words afterwards.
 */
import { Extension } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import { type EditorState, Plugin, type PluginView, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import type { EditorView } from '@tiptap/pm/view'
import { CHOSEN_ROWS } from '#shared/plan/blocks/row.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import { namesItsText } from '#shared/text/passages.ts'
import type * as Y from 'yjs'
import { textMarker } from '../commands/listLines.ts'
import { inlineText, KEEPS_IDS } from '../commands/replaceText.ts'
import { CHANGES_IDS, newBlockId } from '../schema/ids.ts'
import { bindingOf, isLocalEdit } from '../yjs/binding.ts'
import { type CutLine, readCut, storeCut } from './storedCut.ts'
import { changedRange } from '../yjs/changeMapping.ts'
import { transferOf } from '../transferOf.ts'

/** A block. `from` and `to` are those of its words. */
type Line = {
  id: unknown
  position: number
  from: number
  to: number
  words: string
  isCell: boolean
  choice: CutLine['choice']
}

/** A line gets an id, and the kind that a member chose for the line of that id. */
type Move = [line: Line, id: unknown, choice?: CutLine['choice']]

/** The lines on the clipboard. Each plan has its own, so a paste into another plan finds none. */
const cutIn = memoizeWeak((_doc: Y.Doc): { lines: readonly CutLine[] } => ({ lines: [] }))

/** On a paste's transaction: by the words that it gives a line, those that the line had. */
const REWORDED = 'reworded'
const rewordedBy = (tr: Transaction): Map<string, string> =>
  (tr.getMeta(REWORDED) as Map<string, string> | undefined) ?? new Map()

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
      choice: Object.values(CHOSEN_ROWS).find((one) => one === node.attrs['row']),
    })
    return isHolder
  })
  return lines
}

const linesById = (doc: Node): Map<unknown, Line> =>
  new Map(linesBetween(doc, 0, doc.content.size).map((line) => [line.id, line]))

/** The lines that were selected whole in `before`. */
function takenLines({ doc, selection: { from, to } }: EditorState, after: Node): CutLine[] {
  const left = linesById(after)
  return linesBetween(doc, from, to)
    .filter((line) => line.id && line.words !== '' && from <= line.from && to >= line.to)
    .map(({ id, words, isCell, choice }) => ({
      id: String(id),
      hash: shortHashOf(words),
      isCell,
      isVacated: left.has(id),
      choice,
    }))
}

/** The lines of each text between the first and the last difference. */
function changedLines(before: Node, after: Node): [Line[], Line[]] {
  const range = changedRange(before, after)
  if (range === null) return [[], []]
  return [linesBetween(before, range.from, range.oldEnd), linesBetween(after, range.from, range.newEnd)]
}

/** A cell that stays keeps its id, because its row and column are found by it. */
const hasLeft = (cut: CutLine, words: string, holder: Line | undefined): boolean =>
  holder === undefined ||
  (!cut.isCell && (holder.words === '' || (cut.isVacated && !holder.words.includes(words))))

/** Each pasted line with the id of the cut line that it is. `cutAs` gives the cut lines that had its words. */
function cutIds(
  pasted: readonly Line[],
  cutAs: (line: Line) => CutLine[],
  holders: Map<unknown, Line>,
): Move[] {
  const used = new Set<CutLine>()
  return pasted.flatMap((line): Move[] => {
    const cut = cutAs(line).find(
      (one) =>
        !used.has(one) &&
        one.isCell === line.isCell &&
        (one.id === line.id || hasLeft(one, line.words, holders.get(one.id))),
    )
    if (cut === undefined) return []
    used.add(cut)
    cut.isVacated = false
    return cut.id === line.id && cut.choice === line.choice ? [] : [[line, cut.id, cut.choice]]
  })
}

/** ProseMirror pastes lines at the start of a block into that block, and pushes its own words into a new one. */
function pushedId(old: readonly Line[], changed: readonly Line[], moves: readonly Move[]): Move[] {
  const taken = new Set([...old.map(({ id }) => id), ...moves.map(([line]) => line.id)])
  const [now, moved] = [
    new Map(changed.map(({ id, words }) => [id, words])),
    new Set(moves.map(([, id]) => id)),
  ]
  for (const { id, words, isCell, choice } of old) {
    if (words === '' || isCell || moved.has(id) || now.get(id)?.includes(words)) continue
    const line = changed.findLast((one) => !taken.has(one.id) && !one.isCell && one.words.endsWith(words))
    if (line) return [[line, id, choice]]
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
  for (const [line, id, choice] of [...vacated, ...moves]) {
    if (choice ?? line.choice) tr.setNodeAttribute(line.position, 'row', choice ?? null)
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
  const event = transferOf(first)
  if (event === 'cut') cut.lines = takenLines(before, after.doc)
  if (event === 'cut' || (event === undefined && cut.lines.length === 0)) return null
  // A drag leaves the clipboard as it is.
  const lines = event === 'drop' ? takenLines(before, after.doc) : cut.lines
  const [byHash, reworded] = [Map.groupBy(lines, ({ hash }) => hash), rewordedBy(first)]
  const cutAs = ({ words }: Line): CutLine[] => byHash.get(shortHashOf(reworded.get(words) ?? words)) ?? []
  const [old, changed] = changedLines(before.doc, after.doc)
  // An undo has put the words back, or a paste in the same place.
  for (const line of changed) for (const one of cutAs(line)) if (one.id === line.id) one.isVacated = false
  // Another id redraws the line, which would end a composition.
  if (!isLocalEdit(first) || first.getMeta('composition') !== undefined) return null
  const inserted = Math.max(...first.steps.map((step) => (step instanceof ReplaceStep ? step.slice.size : 0)))
  const known = new Map(old.map(({ id, words }) => [id, words]))
  const pasted = changed.filter(
    (line) => line.words.length <= inserted && known.get(line.id) !== line.words && cutAs(line).length > 0,
  )
  if (event === undefined && pasted.length === 0) return null
  const holders = linesById(after.doc)
  const moves = cutIds(pasted, cutAs, holders)
  if (event !== undefined) moves.push(...pushedId(old, changed, moves))
  return moves.length === 0 ? null : withIds(after, moves, holders)
}

/** Says that a paste rewords a line, as when its date follows another month's heading. */
export function noteReworded(tr: Transaction, line: Node, reworded: Node): void {
  tr.setMeta(REWORDED, rewordedBy(tr).set(wordsOf(reworded), wordsOf(line)))
}

/** Shares the cut lines with the device's other pages, later ones included. */
function shareCut({ dom, state }: EditorView, text: string): PluginView {
  const cut = cutOf(state) ?? { lines: [] }
  const listening = new AbortController()
  const first = { capture: true, signal: listening.signal }
  let stored = JSON.stringify(cut.lines)
  const update = (): void => {
    const now = JSON.stringify(cut.lines)
    if (now !== stored) storeCut(text, cut.lines)
    stored = now
  }
  dom.addEventListener('copy', () => storeCut(text, (cut.lines = [])), first)
  dom.addEventListener('paste', () => (cut.lines = readCut(text) ?? cut.lines), first)
  return { update, destroy: () => listening.abort() }
}

/** `text` names the plan, or its copy for suggestions. */
export const CutLines = Extension.create<{ text: string }>({
  name: 'cutLines',
  // Last, so that numbers and month headings are settled as for any other paste.
  priority: 1,
  addProseMirrorPlugins() {
    return [new Plugin({ appendTransaction: followCut, view: (view) => shareCut(view, this.options.text) })]
  },
})
