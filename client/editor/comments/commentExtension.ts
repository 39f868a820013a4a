/**
 * Draws comments over the text, as decorations and never as marks in it: the highlights move with the
 * typing, and are looked up again from their anchors when the typing pauses.
 */
import type { Editor, Extension } from '@tiptap/core'
import { type EditorState, PluginKey } from '@tiptap/pm/state'
import { DecorationSet, type EditorView } from '@tiptap/pm/view'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import { mayComment } from '#shared/record/permissions.ts'
import { anchorOn, isLineEdited, placeOfBlocks, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { movedBy } from '#shared/text/merge/applying/patchText.ts'
import { type DocPassages, passagesOfDoc } from '#shared/text/passages.ts'
import { FRONT } from '#shared/text/roots.ts'
import { NODES } from '#shared/text/schema.ts'
import { isTitleNode } from '../commands/title.ts'
import { linkedCards } from './cardId.ts'
import { commentDecorations } from './commentDecorations.ts'
import type { Commenting, TextSelection } from './commenting.ts'
import { mapByStep, updateDecorations } from './keyedDecorations.ts'
import { newDrafts } from './newComments.ts'
import { passagesOfEditor, samePassages, spanBetween } from './passages.ts'
import { isLocalEdit } from '../yjs/binding.ts'
import { changeMapping } from '../yjs/changeMapping.ts'
import { type Anchored, keptIfSame, PlaceCache } from './placeCache.ts'
import { openOnClick } from './pointing.ts'
import { WordTracker } from './wordTracker.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** Typing that has paused so long is over for now, milliseconds: re-reading a long plan takes about a frame. */
const PAUSE_MS = 250

const key = new PluginKey<DecorationSet>('comments')

/** The anchors of all threads and of the comments being written. */
function anchorsOf({ journal }: Commenting): Anchored[] {
  const anchors = journal.threads
    .get()
    .flatMap(({ id, anchor, patch }): Anchored[] => (anchor === null ? [] : [[id, anchor, movedBy(patch)]]))
  for (const draft of newDrafts(journal)) anchors.push([draft.key, draft.anchor])
  return anchors
}

/** Notes which accepted comments have had their line edited, so that their cards stop asking for it. */
function noteEditedLines(
  { journal, doc, places: before }: Commenting,
  places: Map<string, ResolvedAnchor>,
): void {
  const { answers } = journal.state.get().consultation
  let source: DocPassages | undefined
  for (const { id, anchor } of journal.threads.get()) {
    if (anchor === null || (answers.get(id)?.decision ?? 'rejected') === 'rejected') continue
    const place = places.get(id)
    if (place?.kind === 'range' && isLineEdited((source ??= passagesOfDoc(doc)), place, anchor))
      places.set(id, keptIfSame(before.get().get(id), { ...place, isLineEdited: true }))
  }
}

/** An anchor on the selected words; null when none are selected. */
function anchorOnSelection(state: EditorState, { doc }: Commenting): Anchor | null {
  const { from, to, empty } = state.selection
  const text = passagesOfEditor(state.doc)
  const same = samePassages(doc, text)
  const span = empty ? null : spanBetween(text, from, to)
  return same === null || span === null ? null : anchorOn(same, span)
}

function blockAtCursor({ doc, selection }: EditorState): string | undefined {
  const id: unknown = doc.maybeChild(selection.$from.index(0))?.attrs['id']
  return typeof id === 'string' ? id : undefined
}

function headingAtCursor({ doc, selection }: EditorState): string | undefined {
  const id: unknown = doc.children
    .slice(0, selection.$from.index(0) + 1)
    .findLast((node) => node.type.name === NODES.heading && !isTitleNode(node))?.attrs['id']
  return typeof id === 'string' ? id : undefined
}

/** Starts a comment on the selected words; false when none are selected. */
export function beginOnSelection(state: EditorState, commenting: Commenting): boolean {
  const anchor = anchorOnSelection(state, commenting)
  if (anchor === null) return false
  commenting.begin(anchor)
  return true
}

/**
 * Offers the selection to buttons outside the text. The editor's state keeps a selection that the user no longer sees,
 * and a tap may clear the visible one before its click arrives. Returns the function that stops.
 */
function offerSelection(view: EditorView, commenting: Commenting): () => void {
  const isVisible = (): boolean => {
    const selection = getSelection()
    return selection?.isCollapsed === false && view.dom.contains(selection.anchorNode)
  }
  let atPress: EditorState | null = null
  const remember = (): void => {
    atPress = isVisible() ? view.state : null
  }
  const presses = ['pointerdown', 'keydown']
  for (const type of presses) addEventListener(type, remember, true)
  const selected: TextSelection = {
    words: () => {
      const state = isVisible() ? view.state : atPress
      atPress = null
      return state && anchorOnSelection(state, commenting)
    },
    block: () => blockAtCursor(view.state),
    heading: () => headingAtCursor(view.state),
  }
  commenting.selection.set(selected)
  return () => {
    for (const type of presses) removeEventListener(type, remember, true)
    // An editor may be destroyed after its successor was made.
    if (commenting.selection.get() === selected) commenting.selection.set(null)
  }
}

/** Keeps one view's decorations up to date. */
class CommentView {
  private readonly view: EditorView
  private readonly commenting: Commenting
  private readonly cache = new PlaceCache()
  private readonly tracker: WordTracker
  /** What the decorations were last built from. */
  private inputs: unknown[] = []
  private linked = ''
  private readonly stops: (() => void)[]
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(editor: Editor, view: EditorView, commenting: Commenting) {
    this.tracker = new WordTracker(editor, commenting.doc, () => this.later(0))
    this.view = view
    this.commenting = commenting
    const soon = (): void => this.later(0)
    const { journal, active, pointed } = commenting
    // A colleague's fresh positions arrive after her edit.
    const front = commenting.doc.getMap(FRONT)
    this.stops = [journal.state, journal.conflicts, journal.drafts, active, pointed].map((source) =>
      source.subscribe(soon),
    )
    // At once, so that the form opens in its section.
    this.stops.push(
      commenting.asked.subscribe(() => this.draw()),
      commenting.shownCards.subscribe(() => {
        if (linkedCards(commenting) !== this.linked) soon()
      }),
      offerSelection(view, commenting),
      () => front.unobserve(soon),
      () => this.tracker.log.destroy(),
    )
    front.observe(soon)
    soon()
  }

  update(view: EditorView, before: EditorState): void {
    // Without places there is nothing to look up again.
    if (view.state.doc === before.doc || this.commenting.places.get().size === 0) return
    // A colleague's typing must not put off the look at her edits, which stores their positions.
    const isFromYjs = (ySyncPluginKey.getState(view.state) as { isChangeOrigin: boolean }).isChangeOrigin
    if (!isFromYjs || !this.tracker.log.hasHerEdits) this.later(PAUSE_MS)
  }

  destroy(): void {
    clearTimeout(this.timer)
    for (const stop of this.stops) stop()
  }

  private later(ms: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.draw(), ms)
  }

  private draw(): void {
    const { commenting } = this
    if (this.view.isDestroyed) return
    // A highlight that changes under a composition would break it (RULES T6).
    if (this.view.composing) {
      this.later(PAUSE_MS)
      return
    }
    const { state } = this.view
    const text = passagesOfEditor(state.doc)
    const anchors = anchorsOf(commenting)
    const places = this.tracker.look(anchors, () => this.cache.resolve(commenting.doc, text, anchors))
    for (const { id, block } of commenting.journal.conflicts.get()) {
      const place = block === null ? null : placeOfBlocks(text.passages, [block])
      if (place) places.set(id, keptIfSame(commenting.places.get().get(id), place))
    }
    noteEditedLines(commenting, places)
    commenting.places.set(places)
    this.linked = linkedCards(commenting)
    const inputs = [
      commenting.places.get(),
      commenting.journal.threads.get(),
      commenting.active.get(),
      commenting.pointed.get(),
      !mayComment('chair', commenting.journal.state.get().stage),
      this.linked,
    ] as const
    if ([...inputs, state.doc].every((input, index) => input === this.inputs[index])) return
    this.inputs = [...inputs, state.doc]
    const before = key.getState(state) ?? DecorationSet.empty
    const drawn = updateDecorations(before, state.doc, commentDecorations(text, ...inputs))
    if (drawn !== before) this.view.dispatch(state.tr.setMeta(key, drawn).setMeta('addToHistory', false))
  }
}

/** Comments over the text. */
export const commentExtension = (commenting: Commenting): Extension =>
  pluginExtension<DecorationSet>('comments', (editor) => ({
    key,
    state: {
      init: () => DecorationSet.empty,
      apply: (transaction, before) => {
        const drawn: unknown = transaction.getMeta(key)
        if (drawn instanceof DecorationSet) return drawn
        if (!transaction.docChanged) return before
        return isLocalEdit(transaction)
          ? mapByStep(before, transaction)
          : before.map(changeMapping(transaction), transaction.doc)
      },
    },
    view: (view) => new CommentView(editor, view, commenting),
    props: {
      decorations: (state) => key.getState(state),
      handleDOMEvents: openOnClick(commenting),
    },
  }))
