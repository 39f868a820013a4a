import type { Transaction } from '@tiptap/pm/state'
import { BlockId } from '#shared/plan/ids.ts'

/** A fresh id for a block: 72 random bits, 12 URL-safe characters. */
export function newBlockId(): BlockId {
  const bytes = crypto.getRandomValues(new Uint8Array(9))
  return BlockId.parse(
    btoa(String.fromCharCode(...bytes))
      .replaceAll('+', '-')
      .replaceAll('/', '_'),
  )
}

/** Marks a transaction that gives blocks other ids (paste/cutLines.ts). */
export const CHANGES_IDS = 'changesIds'

/** The ids that a transaction gives to blocks, by their former ones. */
export const changedIds = (transaction: Transaction): ReadonlyMap<unknown, unknown> =>
  (transaction.getMeta(CHANGES_IDS) as Map<unknown, unknown> | undefined) ?? new Map()
