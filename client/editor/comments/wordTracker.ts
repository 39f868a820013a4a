/** Follows commented words through her edits, and corrects the search where it goes wrong (anchorCorrections.ts). */
import type { Editor, EditorEvents } from '@tiptap/core'
import { Mapping } from '@tiptap/pm/transform'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type * as Y from 'yjs'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { correctionKey, correctionPrefix, correctionsOf } from '#shared/text/anchorCorrections.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { searchTextOf } from '#shared/text/findQuote.ts'
import { unlabelled } from '#shared/text/lineLabel.ts'
import { endsWith, nearSides, type Occurrence, occurrencesOf } from '#shared/text/occurrences.ts'
import { removeVerdicts, writeVerdicts } from '#shared/text/verdicts.ts'
import { isLocalEdit } from '../yjs/binding.ts'
import { changeMapping } from '../yjs/changeMapping.ts'
import { type EditorPassages, passagesOfEditor, positionOfSpot } from './passages.ts'
import type { Anchored } from './placeCache.ts'

type Places = Map<string, ResolvedAnchor>

/** What has changed the text since the last look. `cut` and `pasted` are the clipboard's words. */
type Changes = { mapping: Mapping; isHers: boolean; isUndo: boolean; cut?: string; pasted?: string }

/** A comment's words were the `index`th of `count` equal ones that left the text together. */
type Removal = { index: number; count: number; sides: string; cut: string | undefined }

/** So many looks are remembered for undo. */
const MAX_LOOKS = 50

const isSameText = (a: EditorPassages, b: EditorPassages): boolean =>
  a.passages.length === b.passages.length &&
  a.passages.every(({ block, text }, at) => block === b.passages[at]?.block && text === b.passages[at].text)

const noChanges = (): Changes => ({ mapping: new Mapping(), isHers: false, isUndo: false })
/** Without white space, since Windows changes the line breaks. */
const wordsOf = ({ clipboardData }: ClipboardEvent): string =>
  clipboardData?.getData('text/plain').replace(/\s/gu, '') ?? ''
const searchOf = memoizeWeak((passages: EditorPassages['passages']) => searchTextOf(passages))
const sidesOf = (one: Occurrence): string => JSON.stringify(nearSides(one))

const wholeAt = (all: readonly Occurrence[], place: ResolvedAnchor): Occurrence | undefined =>
  place.kind === 'range' && !place.changed ? all.find((one) => endsWith(one, place)) : undefined

/** An occurrence by its line's id and words. */
function nameIn({ passages }: EditorPassages, { block, to }: Occurrence): string {
  const line = passages[to.passage]?.text ?? ''
  return `${block} ${line.length - to.offset} ${unlabelled(line)}`
}

export class WordTracker {
  private readonly editor: Editor
  private readonly doc: Y.Doc
  private readonly listening = new AbortController()
  private text: EditorPassages
  private places: Places = new Map()
  private changes = noChanges()
  private readonly earlier: { text: EditorPassages; places: Places }[] = []
  /** By comment, while its words are gone. Null if equal words left after them: a paste then brings those. */
  private readonly removals = new Map<string, Removal | null>()

  constructor(editor: Editor, doc: Y.Doc) {
    this.editor = editor
    this.doc = doc
    this.text = passagesOfEditor(editor.state.doc)
    editor.on('transaction', this.record)
    const { dom } = editor.view
    const { signal } = this.listening
    // The editor's own listener has filled the clipboard by then.
    dom.addEventListener('cut', (event) => (this.changes.cut = wordsOf(event)), { signal })
    dom.addEventListener('paste', (event) => (this.changes.pasted = wordsOf(event)), {
      signal,
      capture: true,
    })
  }

  /** Whether she has edited since the last look. */
  get hasHerEdits(): boolean {
    return this.changes.isHers
  }

  destroy(): void {
    this.editor.off('transaction', this.record)
    this.listening.abort()
  }

  /** Returns the places that `resolve` gives once the corrections are stored. It writes only after her edit (RULES T3). */
  look(anchors: readonly Anchored[], resolve: () => Places): Places {
    const text = passagesOfEditor(this.editor.state.doc)
    if (text !== this.text) this.rewind(text)
    let places = resolve()
    const keys = anchors.flatMap(([id, anchor, moved = []]) => {
      const [was, found] = [this.places.get(id), places.get(id)]
      if (text === this.text || !was || !found || anchor.to === null || moved.length > 0) return []
      const key = this.isMapped(was, found, text) ? null : this.correction(id, anchor, was, found, text)
      return key === null ? [] : [{ key, prefix: correctionPrefix(anchor) }]
    })
    if (keys.length > 0 && this.changes.isHers && this.editor.isEditable) {
      const outdated = correctionsOf(this.doc).filter((old) =>
        keys.some(({ prefix }) => old.startsWith(prefix)),
      )
      this.doc.transact(() => {
        removeVerdicts(this.doc, outdated)
        writeVerdicts(this.doc, Object.fromEntries(keys.map(({ key }) => [key, 'right'])))
      })
      places = resolve()
    }
    this.text = text
    this.places = new Map(places)
    this.changes = noChanges()
    return places
  }

  private readonly record = ({ transaction, appendedTransactions }: EditorEvents['transaction']): void => {
    // Without comments nothing looks, and the mapping would only grow.
    if (this.places.size === 0) return
    for (const one of [transaction, ...appendedTransactions].filter(({ docChanged }) => docChanged)) {
      const isUndo =
        (one.getMeta(ySyncPluginKey) as { isUndoRedoOperation?: boolean } | undefined)
          ?.isUndoRedoOperation === true
      this.changes.mapping.appendMapping(changeMapping(one))
      this.changes.isHers ||= isUndo || isLocalEdit(one)
      this.changes.isUndo ||= isUndo
    }
  }

  /** Yjs redraws what an undo restores, so the steps tell little. But the text may be one that was looked at before. */
  private rewind(text: EditorPassages): void {
    const same = this.changes.isUndo && this.earlier.findLast((look) => isSameText(look.text, text))
    if (this.earlier.push({ text: this.text, places: this.places }) > MAX_LOOKS) this.earlier.shift()
    if (!same) return
    this.text = same.text
    this.places = same.places
    this.changes.mapping = new Mapping()
  }

  /** The position after a span's last character, if that character has stayed in the text. */
  private mappedEnd({ to }: Pick<Occurrence, 'to'>): number | null {
    const { pos, deleted } = this.changes.mapping.mapResult(positionOfSpot(this.text, to), -1)
    return deleted ? null : pos
  }

  private isMapped(was: ResolvedAnchor, found: ResolvedAnchor, text: EditorPassages): boolean {
    return (
      was.kind === 'range' && found.kind === 'range' && this.mappedEnd(was) === positionOfSpot(text, found.to)
    )
  }

  /** What has become of each old occurrence. A line that was moved, or redrawn by Yjs, is known by its id and words. */
  private follow(
    old: readonly Occurrence[],
    now: readonly Occurrence[],
    text: EditorPassages,
  ): (Occurrence | undefined)[] {
    const byEnd = new Map<number | null, Occurrence>(now.map((one) => [positionOfSpot(text, one.to), one]))
    const mapped = old.map((one) => byEnd.get(this.mappedEnd(one)))
    const rest = new Map(now.filter((one) => !mapped.includes(one)).map((one) => [nameIn(text, one), one]))
    return old.map((one, at) => mapped[at] ?? rest.get(nameIn(this.text, one)))
  }

  /** The key of the correction that the place `found` needs, or null. */
  private correction(
    id: string,
    anchor: Anchor,
    was: ResolvedAnchor,
    found: ResolvedAnchor,
    text: EditorPassages,
  ): string | null {
    const [old = [], now = []] = [this.text, text].map(({ passages }) =>
      occurrencesOf(searchOf(passages), anchor),
    )
    const [own, hit] = [wholeAt(old, was), wholeAt(now, found)]
    const kept = this.follow(old, now, text)
    const removed = old.filter((_, at) => !kept[at])
    const added = now.filter((one) => !kept.includes(one))
    const { cut, pasted, isUndo } = this.changes
    const hasJustLeft = own !== undefined && removed.includes(own)
    if (hasJustLeft)
      this.removals.set(id, { index: removed.indexOf(own), count: removed.length, sides: sidesOf(own), cut })
    else if (own) this.removals.delete(id)
    else if (removed.length > 0) this.removals.set(id, null)

    const removal = this.removals.get(id)
    const put = removal && added.length === removal.count ? added[removal.index] : undefined
    const isPut = pasted !== undefined || isUndo
    // Words that she has not cut may have been copied, and then have their old sides.
    const isBack =
      put &&
      (hasJustLeft ||
        (isPut && sidesOf(put) === removal?.sides) ||
        (pasted !== undefined && pasted === removal?.cut))
    const right = isBack ? put : own && kept[old.indexOf(own)]
    if (right) return right === hit ? null : correctionKey(anchor, now, right, true)
    if (!hit) return null
    // Words that are gone or reworded do not come back by typing in another line.
    const isNew =
      !own && (isPut ? removal === null : hit.block !== (was.kind === 'range' ? was : anchor).block)
    const isOther = isNew || kept.includes(hit) || (put !== undefined && put !== hit)
    return isOther ? correctionKey(anchor, now, hit, false) : null
  }
}
