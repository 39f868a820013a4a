import { fromBase64 } from 'lib0/buffer'
import type * as Y from 'yjs'
import type { UserId } from '#shared/plan/ids.ts'
import { erasableContentOf, erasableItems } from '#shared/record/erasable.ts'
import type { LostEvent } from '#shared/record/lost.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { docOf } from '../yjs/updates.ts'
import { savedDoc } from './readSavedFile.ts'
import type { SavedPlan } from './savedPlan.ts'

/** The texts and file names of an event. */
export function wordsOfEvent(event: LostEvent): string[] {
  const { texts, files } = erasableContentOf(
    [...erasableItems([event]).values()].flatMap(({ versions }) => versions),
  )
  return [...texts.flatMap(({ values }) => values), ...files.map(({ name }) => name)]
}

const stateOf = (update: string | undefined): Y.Doc | null => (update ? docOf(fromBase64(update)) : null)

function changedLines(base: Y.Doc | null, changed: Y.Doc): string[] {
  const before = new Set(base && blocksOfDoc(base).blocks.map(({ text }) => text))
  return blocksOfDoc(changed).blocks.flatMap(({ text }) => (before.has(text) ? [] : text))
}

/** All that its owner wrote and did not send, to read and copy: changed paragraphs, comments, reports and drafts. */
export function unsentWords(user: UserId, saved: SavedPlan): string[] {
  const { text, unsynced, setAside = [], suggesting = [], unsent, lost = [], drafts = [] } = saved
  const words = [
    ...(text && unsynced ? changedLines(savedDoc(text), savedDoc(text, unsynced)) : []),
    ...setAside.flatMap(({ base, mine }) => changedLines(stateOf(base ?? text), docOf(fromBase64(mine)))),
    ...suggesting.flatMap(({ base, edits }) => changedLines(savedDoc(base), savedDoc(base, edits))),
    ...[...unsent.map((event) => ({ ...event, author: user, at: 0 })), ...lost].flatMap(wordsOfEvent),
    ...drafts.flatMap((draft) => [draft.text, draft.suggestion ?? '']),
  ]
  return [...new Set(words)].filter((line) => line.trim() !== '')
}
