import type { Transaction } from '@tiptap/pm/state'
import { BlockId } from '#shared/plan/ids.ts'
import { newId } from '../../lib/newId.ts'

/** A fresh id for a block: 72 random bits, 12 URL-safe characters. */
export const newBlockId = (): BlockId => BlockId.parse(newId(9))

/** Marks a transaction that gives blocks other ids (paste/cutLines.ts). */
export const CHANGES_IDS = 'changesIds'

/** The ids that a transaction gives to blocks, by their former ones. */
export const changedIds = (transaction: Transaction): ReadonlyMap<unknown, unknown> =>
  (transaction.getMeta(CHANGES_IDS) as Map<unknown, unknown> | undefined) ?? new Map()
