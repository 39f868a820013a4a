/** Comments on the text of a `HeadlessEditor`, made and found by the code of the page. */
import type * as Y from 'yjs'
import {
  passagesOfEditor,
  positionOfSpot,
  samePassages,
  spanBetween,
} from '../../client/editor/comments/passages.ts'
import { type Anchored, PlaceCache } from '../../client/editor/comments/placeCache.ts'
import { WordTracker } from '../../client/editor/comments/wordTracker.ts'
import { bindingOf } from '../../client/editor/yjs/binding.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { anchorOn, type ResolvedAnchor } from '#shared/text/anchors.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { wordsOfSpan } from '#shared/text/passages.ts'
import type { HeadlessEditor } from './merge/headlessEditor.ts'

export function yDocOf({ editor }: HeadlessEditor): Y.Doc {
  const binding = bindingOf(editor.state)
  if (binding === undefined) throw new Error('the editor has no Yjs document')
  return binding.doc
}

/** A comment on `words` where they follow `prefix`, or without words on the selection. The page tracks it from then on. */
export function commentOn(page: HeadlessEditor, words?: string, prefix = ''): Anchor {
  const { editor } = page
  const text = passagesOfEditor(editor.state.doc)
  let { from, to } = editor.state.selection
  if (words !== undefined) {
    const passage = text.passages.findIndex((one) => one.text.includes(prefix + words))
    const offset = text.passages[passage]?.text.indexOf(prefix + words)
    if (offset === undefined) throw new Error(`not in the text: ${prefix}${words}`)
    from = (text.starts[passage] ?? 0) + offset + prefix.length
    to = from + words.length
  }
  const [source, span] = [samePassages(yDocOf(page), text), spanBetween(text, from, to)]
  const anchor = Anchor.parse(source && span && anchorOn(source, span))
  placeOn(page, anchor)
  return anchor
}

const trackers: WordTracker[] = []

/** Frees the pages so far. Node keeps a listener with a signal, and thus its editor, until that is aborted. */
export function stopTracking(): void {
  for (const { log } of trackers.splice(0)) log.destroy()
}

const lookups = memoizeWeak((page: HeadlessEditor) => {
  const tracker = new WordTracker(page.editor, yDocOf(page))
  trackers.push(tracker)
  return { cache: new PlaceCache(), tracker, anchors: new Set<Anchor>() }
})

/** Where a page shows a comment now. From then on it tracks that comment, as it does after each pause in typing. */
export function placeOn(page: HeadlessEditor, anchor: Anchor): ResolvedAnchor | undefined {
  const { cache, tracker, anchors } = lookups(page)
  const all = [...anchors.add(anchor)].map((one, at): Anchored => [String(at), one])
  const text = passagesOfEditor(page.editor.state.doc)
  return tracker
    .look(all, () => cache.resolve(yDocOf(page), text, all))
    .get(String([...anchors].indexOf(anchor)))
}

/** `words` has a line break between lines. `line` is the whole text of their first line, `block` its id, and `from` their position. */
export type Commented = { words: string; line: string; block: string; from: number; changed: boolean }

/** The words that a page marks for a comment, or null if its card says that they are gone. */
export function commentedWords(page: HeadlessEditor, anchor: Anchor): Commented | null {
  const place = placeOn(page, anchor)
  if (place?.kind !== 'range') return null
  const text = passagesOfEditor(page.editor.state.doc)
  const { passages } = text
  const line = passages[place.from.passage]?.text ?? ''
  return {
    words: wordsOfSpan(passages, place),
    line,
    block: place.block,
    from: positionOfSpot(text, place.from),
    changed: place.changed,
  }
}
