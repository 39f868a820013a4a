/**
 * A suggestion can hold a megabyte of blocks, which take several times that in memory. No rule of the server reads
 * them, so the server works on outlines: events without those blocks.
 */
import { hasKind } from '#shared/record/entries.ts'
import type { WordingBase } from '#shared/text/merge/applying/plainPatch.ts'
import { createNode } from '#shared/text/merge/node.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { NODES } from '#shared/text/schema.ts'

/** These show that a comment has the field, and nothing of its content. */
const OMITTED_PATCH: StoredChange = { version: 1, cell: null, after: [], move: [], from: [], to: [] }
const OMITTED_BASE: WordingBase = { cell: null, after: [], block: createNode(NODES.paragraph), offset: 0 }

/** The event without the content of a suggestion's `base` and `patch`. Its hash no longer covers its body. */
export function withoutSuggestionContent<Event extends { body: unknown }>(event: Event): Event {
  if (!hasKind(event.body, 'comment')) return event
  const body = { ...(event.body as Record<string, unknown>) }
  if (body['patch'] !== undefined) body['patch'] = OMITTED_PATCH
  if (body['base'] !== undefined) body['base'] = OMITTED_BASE
  return { ...event, body }
}
