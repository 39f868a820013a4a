import type * as Y from 'yjs'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { listThreads, type Threads } from '../threads.ts'
import { normalize, type SearchEntry } from './match.ts'

export type SearchableText = { title: string | null; entries: SearchEntry[] }

const entryOf = (kind: SearchEntry['kind'], id: string, text: string): SearchEntry => ({
  kind,
  id,
  text,
  normalized: normalize(text),
})

/** One entry per block, with the month heading and number shown before it. */
export function searchableText(doc: Y.Doc): SearchableText {
  const { front, blocks } = blocksOfDoc(doc)
  const labels = blockLabels(front, blocks)
  const entries = blocks.map(({ id, text }, index) => {
    const { monthHeading = '', number = '' } = labels[index] ?? {}
    return entryOf('block', id, monthHeading + number + text)
  })
  if (front.title !== null && blocks[0] !== undefined)
    entries.unshift(entryOf('block', blocks[0].id, front.title))
  return { title: planName(front, blocks), entries }
}

/** One entry per comment, suggested wording and reply, as last edited. */
export const searchableComments = (threads: Threads): SearchEntry[] =>
  listThreads(threads).flatMap(({ id, text, suggestion, replies }) =>
    [text, suggestion, ...replies.map((reply) => reply.text)].flatMap((remark) =>
      remark ? [entryOf('comment', id, remark)] : [],
    ),
  )
