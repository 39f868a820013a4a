/** Follows commented words through her edits, and stores what the search needs to know of them (anchorCorrections.ts). */
import type { Editor } from '@tiptap/core'
import { Mapping } from '@tiptap/pm/transform'
import type * as Y from 'yjs'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { correctionsFor, correctionsOf, goneKey, ownKey } from '#shared/text/anchorCorrections.ts'
import { certainSpan, heldSpan, resolveAnchor, type ResolvedAnchor } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { searchTextOf } from '#shared/text/findQuote.ts'
import { unlabelled } from '#shared/text/lineLabel.ts'
import { endsWith, nearSides, type Occurrence, occurrencesOf } from '#shared/text/occurrences.ts'
import { type DocPassages, passagesOfDoc, type SpotSpan } from '#shared/text/passages.ts'
import { removeVerdicts, writeVerdicts } from '#shared/text/verdicts.ts'
import { EditLog, type Edits } from './editLog.ts'
import { type EditorPassages, passagesOfEditor, positionOfSpot } from './passages.ts'
import type { Anchored } from './placeCache.ts'

type Places = Map<string, ResolvedAnchor>
type Look = { text: EditorPassages; places: Places }
/** Her edits, with the text before and after them. */
type Revision = Edits & { before: EditorPassages; after: EditorPassages }

/** A comment's words were the `index`th of `count` equal ones that left the text together. */
type Removal = { index: number; count: number; sides: string; cut: string | undefined }

/** So many looks are remembered for undo. */
const MAX_LOOKS = 50

const searchOf = memoizeWeak(({ passages }: EditorPassages) => searchTextOf(passages))
const searchWithSource = memoizeWeak((source: DocPassages) => searchTextOf(source.passages, source))
const sidesOf = (one: Occurrence): string => JSON.stringify(nearSides(one))

const isSameText = (a: EditorPassages, b: EditorPassages): boolean =>
  a.passages.length === b.passages.length &&
  a.passages.every(({ block, text }, at) => block === b.passages[at]?.block && text === b.passages[at].text)

const wholeAt = (all: readonly Occurrence[], place: ResolvedAnchor): Occurrence | undefined =>
  place.kind === 'range' && !place.changed ? all.find((one) => endsWith(one, place)) : undefined

/** The position after a span's last character, if that character has stayed in the text. */
function mappedEnd({ mapping, before }: Revision, { to }: SpotSpan): number | null {
  const { pos, deleted } = mapping.mapResult(positionOfSpot(before, to), -1)
  return deleted ? null : pos
}

const isUntouched = (revision: Revision, was: ResolvedAnchor, found: ResolvedAnchor): boolean =>
  was.kind === 'range' &&
  found.kind === 'range' &&
  was.block === found.block &&
  revision.before.passages[was.to.passage]?.text === revision.after.passages[found.to.passage]?.text &&
  mappedEnd(revision, was) === positionOfSpot(revision.after, found.to)

/** An occurrence by its line's id and words. */
function nameIn({ passages }: EditorPassages, { block, to }: Occurrence): string {
  const line = passages[to.passage]?.text ?? ''
  return `${block} ${line.length - to.offset} ${unlabelled(line)}`
}

/** What has become of each old occurrence. A line that was moved, or redrawn by Yjs, is known by its id and words. */
function follow(
  revision: Revision,
  old: readonly Occurrence[],
  now: readonly Occurrence[],
): (Occurrence | undefined)[] {
  const { before, after } = revision
  const byEnd = new Map<number | null, Occurrence>(now.map((one) => [positionOfSpot(after, one.to), one]))
  const mapped = old.map((one) => byEnd.get(mappedEnd(revision, one)))
  const rest = new Map(now.filter((one) => !mapped.includes(one)).map((one) => [nameIn(after, one), one]))
  return old.map((one, at) => mapped[at] ?? rest.get(nameIn(before, one)))
}

const isHerWork = (
  { herBlocks }: Revision,
  { passages }: EditorPassages,
  all: readonly SpotSpan[],
): boolean =>
  herBlocks === null ||
  all.some(({ from, to }) =>
    passages.slice(from.passage, to.passage + 1).some(({ block }) => herBlocks.has(block)),
  )

export class WordTracker {
  readonly log: EditLog
  private readonly editor: Editor
  private readonly doc: Y.Doc
  private readonly looks: Look[] = []
  /** By comment, while its words are gone. Null if equal words left after them: a paste then brings those. */
  private readonly removals = new Map<string, Removal | null>()

  constructor(editor: Editor, doc: Y.Doc) {
    this.editor = editor
    this.doc = doc
    this.log = new EditLog(editor)
  }

  /** Returns the places that `resolve` gives once the corrections are stored. It writes only after her edit (RULES T3). */
  look(anchors: readonly Anchored[], resolve: () => Places): Places {
    const text = passagesOfEditor(this.editor.state.doc)
    const edits = this.log.take()
    this.log.isOn = anchors.length > 0
    // Yjs redraws what an undo restores, so the steps tell little. But the text may be one that was looked at before.
    const same = edits?.isUndo ? this.looks.findLast((look) => isSameText(look.text, text)) : undefined
    const last = same ?? this.looks.at(-1)
    let places = resolve()
    if (edits && last && this.editor.isEditable) {
      const revision = { ...edits, before: last.text, after: text, ...(same && { mapping: new Mapping() }) }
      if (this.correct(revision, anchors, last.places, places)) places = resolve()
    }
    if (this.looks.at(-1)?.text === text) this.looks.pop()
    if (this.looks.push({ text, places: new Map(places) }) > MAX_LOOKS) this.looks.shift()
    return places
  }

  /** Brings the stored corrections up to date. False if it wrote nothing. */
  private correct(revision: Revision, anchors: readonly Anchored[], before: Places, after: Places): boolean {
    const all = correctionsOf(this.doc)
    let source: DocPassages | undefined
    const updates = anchors.flatMap(([id, anchor, moved = []]) => {
      const [was, found] = [before.get(id), after.get(id)]
      if (!was || !found || anchor.to === null || moved.length > 0) return []
      const stored = correctionsFor(anchor, all)
      if (stored.length === 0 && isUntouched(revision, was, found)) return []
      const [old, now] = [
        occurrencesOf(searchOf(revision.before), anchor),
        occurrencesOf(searchOf(revision.after), anchor),
      ]
      // What a colleague has done to these words meanwhile, his own page knows better.
      const isHers = isHerWork(revision, revision.before, old) || isHerWork(revision, revision.after, now)
      if (!isHers) return []
      source ??= passagesOfDoc(this.doc)
      const held = heldSpan(this.doc, source, anchor)
      const guess = resolveAnchor(searchWithSource(source), anchor, held)
      const hit = wholeAt(now, guess)
      const own = this.ownAmong(now, { id, anchor, was, old, hit }, revision)
      const isLost = guess.kind === 'orphan' && (was.kind === 'range' || stored.length > 0)
      const isGone = !own && (hit !== undefined || isLost)
      // A search that is right now may be misled by a colleague's merge.
      const isCertain = own === hit && certainSpan(source.passages, anchor, held) !== null
      const wanted =
        own && !isCertain ? [ownKey(anchor, now, own)] : isGone ? [goneKey(anchor, now, hit)] : []
      return wanted.join() === stored.join() ? [] : [{ stored, wanted }]
    })
    this.doc.transact(() => {
      for (const { stored, wanted } of updates) {
        removeVerdicts(this.doc, stored)
        writeVerdicts(this.doc, Object.fromEntries(wanted.map((key) => [key, 'right'])))
      }
    })
    return updates.length > 0
  }

  /** Which of the occurrences is a comment's own, given where it `was` among the `old` ones, and the search's `hit`. */
  private ownAmong(
    now: readonly Occurrence[],
    {
      id,
      anchor,
      was,
      old,
      hit,
    }: {
      id: string
      anchor: Anchor
      was: ResolvedAnchor
      old: readonly Occurrence[]
      hit: Occurrence | undefined
    },
    revision: Revision,
  ): Occurrence | undefined {
    const { cut, pasted, isUndo } = revision
    const own = wholeAt(old, was)
    const kept = follow(revision, old, now)
    const removed = old.filter((_, at) => !kept[at])
    const added = now.filter((one) => !kept.includes(one))
    if (own && !removed.includes(own)) {
      this.removals.delete(id)
      return kept[old.indexOf(own)]
    }
    if (own)
      this.removals.set(id, { index: removed.indexOf(own), count: removed.length, sides: sidesOf(own), cut })
    else if (removed.length > 0) this.removals.set(id, null)

    const removal = this.removals.get(id)
    const isPut = pasted !== undefined || isUndo
    const put = removal && added.length === removal.count ? added[removal.index] : undefined
    const isHerCut = pasted !== undefined && pasted === removal?.cut
    // Words that she has not cut may have been copied, and then have their old sides.
    if (put && (own || isHerCut || (isPut && sidesOf(put) === removal?.sides))) return put
    if (!hit || !added.includes(hit) || (put && put !== hit)) return undefined
    // Words that are gone or reworded do not come back by typing in another line.
    const mayBeOwn = isPut ? removal !== null : hit.block === (was.kind === 'range' ? was : anchor).block
    return own || mayBeOwn ? hit : undefined
  }
}
