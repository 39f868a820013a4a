/** Follows commented words through her edits, and stores fresh positions where the old ones have lost them. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type * as Y from 'yjs'
import type { BlockId } from '#shared/plan/ids.ts'
import {
  hasPositions,
  heldSpan,
  positionsKey,
  positionsOf,
  readPositions,
  spansByLine,
  storedSpans,
  writePositions,
} from '#shared/text/anchorPositions.ts'
import { certainSpan, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { searchTextOf, unbroken } from '#shared/text/findQuote.ts'
import {
  addedBy,
  findRemoved,
  followWords,
  type TextRange,
  rangeOfSpan,
  type Removed,
  sizeOf,
  spanOf,
  type TextChange,
  united,
} from '#shared/text/followWords.ts'
import { bareQuote } from '#shared/text/occurrences.ts'
import type { SpotSpan } from '#shared/text/passages.ts'
import { pastedQuote } from '#shared/text/rewordedWords.ts'
import { FRONT } from '#shared/text/roots.ts'
import { changeOf, type ClipboardCut, type LoggedEdit, EditLog, isKeystroke } from './editLog.ts'
import { type EditorPassages, passagesOfEditor, samePassages } from './passages.ts'
import type { Anchored } from './placeCache.ts'

type Places = Map<string, ResolvedAnchor>

/** A comment's words in one state of the text. */
type Track = {
  anchor: Anchor
  ranges: TextRange[]
  /** The block where they were last. */
  block: BlockId
  /** What a paste or an undo can bring back. */
  lost: (Removed & { cut: ClipboardCut | undefined })[]
  /** They were cut before this page was opened, and so may still be on the clipboard. */
  awaitsPaste: boolean
  caret?: number | undefined
  /** Who has removed or moved some of them since the last look. */
  touchedBy: readonly LoggedEdit['kind'][]
}
type Tracks = ReadonlyMap<string, Track>

/** So many states of the text are remembered for undo, and so many deletions of one comment's words. */
const MAX_STATES = 200
const MAX_LOST = 20

const isSame = (a: readonly TextRange[], b: readonly TextRange[]): boolean =>
  a.length === b.length && a.every(({ from, to }, at) => from === b[at]?.from && to === b[at].to)

/** The quote with its old sides, in words whose removal this page has not seen: they were copied, restored, or cut before a reload. */
function findQuoted(
  { anchor, block, awaitsPaste }: Track,
  change: TextChange,
  isPasted: boolean,
): TextRange[] {
  const added = addedBy(change)
  const rangesAt = ({ from, to }: TextRange): TextRange[] =>
    added.positions.slice(from, to).map((at) => ({ from: at, to: at + 1 }))
  const cut = isPasted && awaitsPaste && pastedQuote(added, anchor)
  if (cut) return rangesAt(cut)
  const { before, quote, after } = bareQuote(anchor)
  const start = added.text.indexOf(unbroken(before + quote + after))
  const from = start + unbroken(before).length
  if (start < 0 || !(isPasted || [block, anchor.block].some((one) => one === added.blocks[from]))) return []
  return rangesAt({ from, to: from + unbroken(quote).length })
}

const shifted = ({ kept }: TextChange, at: number): number =>
  at + (kept.findLast(({ from }) => from <= at)?.shift ?? 0)

/** The block that removed words were in. A line such as 三月份 leaves the text, and becomes the heading of the next one. */
function blockAfterLoss(anchor: Anchor, { source, from }: Removed, change: TextChange): BlockId | undefined {
  const { passages, starts } = change.after
  const block = source.blocks[from]
  if (bareQuote(anchor).quote !== '' || passages.some((line) => line.block === block)) return block
  const position = shifted(change, source.positions[from] ?? 0)
  return passages[starts.findIndex((start) => start >= position)]?.block
}

/** Most comments are far from an edit, and only move with it. Null if it may concern this one. */
function carriedAlong(track: Track, { kept }: TextChange): Track | null {
  const [range, second] = track.ranges
  if (!range || second || track.lost.length > 0 || track.caret !== undefined) return null
  const shift = kept.find(({ from, to }) => from <= range.from && range.to <= to)?.shift
  if (shift === undefined) return null
  return shift === 0 ? track : { ...track, ranges: [{ from: range.from + shift, to: range.to + shift }] }
}

function advance(track: Track, { kind, cut, pasted }: LoggedEdit, change: TextChange): Track {
  const { ranges, lost, caret, isTouched } = followWords(change, track)
  const mayReturn = ({ source, from, cut: own }: Track['lost'][number]): boolean =>
    kind === 'undo'
      ? addedBy(change).blocks.some((block) => block === source.blocks[from])
      : !!own && own === pasted
  const stillLost = track.lost.flatMap((one) => {
    const found = mayReturn(one) ? findRemoved(one, addedBy(change)) : null
    ranges.push(...(found ?? []))
    // A second paste is a copy, but undoing the cut can still bring the words back.
    return found === null ? one : kind === 'undo' ? [] : { ...one, cut: undefined }
  })
  if (ranges.length === 0 && (pasted === null || kind === 'undo' || kind === 'direct'))
    ranges.push(...findQuoted(track, change, pasted === null))
  return {
    anchor: track.anchor,
    ranges: united(ranges),
    block: (lost[0] && blockAfterLoss(track.anchor, lost[0], change)) ?? track.block,
    lost: [...stillLost, ...lost.map((one) => ({ ...one, cut }))].slice(-MAX_LOST),
    awaitsPaste: track.awaitsPaste,
    caret:
      kind === 'colleague'
        ? track.caret && shifted(change, track.caret)
        : kind === 'typed' && !cut
          ? caret
          : undefined,
    touchedBy: isTouched ? [...track.touchedBy, kind] : track.touchedBy,
  }
}

const rangesOf = (text: EditorPassages, spans: readonly SpotSpan[]): TextRange[] =>
  united(spans.map((span) => rangeOfSpan(text, span)))

const shownRanges = (text: EditorPassages, place: ResolvedAnchor | undefined): TextRange[] =>
  place?.kind === 'range' ? rangesOf(text, place.runs ?? spansByLine(text.passages, place)) : []

export class WordTracker {
  readonly log: EditLog
  private readonly editor: Editor
  private readonly doc: Y.Doc
  private readonly states: { text: Node; tracks: Tracks }[] = []
  /** Which of the states the text is in. Later ones were undone. */
  private current = -1
  private tracks: Tracks = new Map()
  /** By key, the stored positions at the last look. */
  private stored = new Map<string, unknown>()

  constructor(editor: Editor, doc: Y.Doc, onReshaped?: () => void) {
    this.editor = editor
    this.doc = doc
    this.log = new EditLog(editor, doc, onReshaped)
  }

  /** Returns the places that `resolve` gives once positions are stored. It writes only after her edit (RULES T3). */
  look(anchors: readonly Anchored[], resolve: () => Places): Places {
    const isEdited = this.log.hasHerEdits && this.editor.isEditable
    const edits = this.log.take()
    this.log.isOn = anchors.length > 0
    const tracked = anchors.flatMap(([id, anchor, moved = []]) =>
      moved.length === 0 && hasPositions(anchor) ? { id, anchor, key: positionsKey(anchor) } : [],
    )
    let places = resolve()
    if (isEdited && this.store(edits, new Map(tracked.map(({ id, key }) => [key, places.get(id)]))))
      places = resolve()
    const { doc } = this.editor.state
    const tracks = tracked.map(({ id, anchor, key }): [string, Track] => {
      const [place, last] = [places.get(id), this.tracks.get(key)]
      const block = place && place.kind !== 'orphan' ? place.block : (last?.block ?? anchor.block)
      const caret = isEdited || edits.length === 0 ? last?.caret : undefined
      const ranges = shownRanges(passagesOfEditor(doc), place)
      const lost = last?.lost ?? []
      const stored = ranges.length + lost.length === 0 ? readPositions(this.doc, key) : undefined
      const awaitsPaste = stored !== undefined && 'isCut' in stored
      return [key, { anchor, ranges, block, lost, awaitsPaste, caret, touchedBy: [] }]
    })
    this.remember(doc, new Map(tracks))
    this.stored = new Map(tracked.map(({ key }) => [key, this.doc.getMap(FRONT).get(key)]))
    return places
  }

  private remember(text: Node, tracks: Tracks): void {
    const { states } = this
    this.tracks = tracks
    if (states[this.current]?.text !== text) {
      states.splice(this.current + 1)
      if (states.length === MAX_STATES) states.shift()
      this.current = states.length
    }
    states[this.current] = { text, tracks }
  }

  /** Yjs redraws what an undo restores, so its change tells little. But the text may be one that was seen before. */
  private goBackTo(doc: Node, isRedo: boolean): Tracks | undefined {
    const { states, current } = this
    const index = isRedo
      ? states.findIndex(({ text }, at) => at > current && text.eq(doc))
      : states.findLastIndex(({ text }, at) => at < current && text.eq(doc))
    const state = states[index]
    if (state === undefined) return undefined
    this.current = index
    state.text = doc
    return state.tracks
  }

  private replay(edit: LoggedEdit): void {
    const { doc } = edit.transaction
    const change = changeOf(edit)
    const seen = edit.kind === 'undo' ? this.goBackTo(doc, edit.isRedo) : undefined
    const tracks = new Map<string, Track>()
    this.tracks.forEach((track, key) => {
      const old = seen?.get(key)
      const restored = old && { ...old, caret: undefined, touchedBy: track.touchedBy }
      tracks.set(key, restored ?? carriedAlong(track, change) ?? advance(track, edit, change))
    })
    this.remember(doc, tracks)
  }

  /** Follows each comment through the edits. `found` is where it is without fresh positions. False if none were needed. */
  private store(
    edits: readonly LoggedEdit[],
    found: ReadonlyMap<string, ResolvedAnchor | undefined>,
  ): boolean {
    const { doc, tracks: before } = this
    for (const edit of edits) this.replay(edit)
    const text = passagesOfEditor(this.editor.state.doc)
    const isReshaped = edits.some((edit) => edit.kind !== 'colleague' && !isKeystroke(edit))
    // An undo can bring back old positions, but not their items.
    const isUndone = edits.some(({ kind }) => kind === 'undo')
    const doubtful = [...this.tracks].filter(([key, { ranges, block, touchedBy }]) => {
      const place = found.get(key)
      const shown = shownRanges(text, place)
      // Whoever else has moved the words, or has stored their positions, knows better.
      const isStored = doc.getMap(FRONT).get(key) !== this.stored.get(key) && !isUndone
      if (isStored || touchedBy.includes('colleague')) return false
      // Of a line that a command rewrote in several places, Yjs keeps more than its common start and end.
      const isInLine = place?.kind === 'range' && place.changed && place.block === block
      if (touchedBy.includes('direct') && isInLine && sizeOf(shown) > sizeOf(ranges)) return false
      if (ranges.length === 0)
        return sizeOf(before.get(key)?.ranges ?? []) > 0 || (isReshaped && shown.length > 0)
      return isReshaped || touchedBy.length > 0 || !isSame(shown, ranges)
    })
    const source = doubtful.length === 0 ? null : samePassages(doc, text)
    if (source === null) return false
    const search = searchTextOf(source.passages, source)
    const heldBy = (key: string, anchor: Anchor): SpotSpan[] => {
      const stored = readPositions(doc, key)
      if (stored) return storedSpans(doc, source, stored)
      const span = certainSpan(search, anchor, heldSpan(doc, source, anchor))
      return span ? spansByLine(source.passages, span) : []
    }
    const stale = doubtful.flatMap(([key, { anchor, ranges, block, lost }]) => {
      const spans = ranges.flatMap((range) => spansByLine(text.passages, spanOf(text, range)))
      const isHeld = spans.length > 0 && isSame(rangesOf(text, heldBy(key, anchor)), rangesOf(text, spans))
      return isHeld && isSame(shownRanges(text, found.get(key)), rangesOf(text, spans))
        ? []
        : { key, spans, block, isCut: lost.at(-1)?.cut !== undefined }
    })
    if (stale.length === 0) return false
    doc.transact(() => {
      for (const { key, spans, block, isCut } of stale)
        writePositions(doc, key, positionsOf(source, spans, block, isCut))
    })
    return true
  }
}
