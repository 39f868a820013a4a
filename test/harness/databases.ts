import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { STORES } from '../../client/sync/holdings/stores.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'

export const databasesOf = (page: Page): Promise<string[]> =>
  page.evaluate(async () => (await indexedDB.databases()).map(({ name = '' }) => name))

/** The index of the store that a database belongs to, or -1. */
export function storeOf(database: string): number {
  const [, , user, plan] = database.split('.')
  return STORES.findIndex(({ name }) => name(user as UserId, plan as PlanId) === database)
}

/** RULES L10. An erasure's scratch databases hold nothing, and are deleted at once. */
export function expectRegistered(databases: readonly string[]): void {
  const unknown = databases.filter((name) => storeOf(name) < 0 && !name.startsWith('gongni.scratch.'))
  expect(unknown, 'databases that client/sync/holdings/stores.ts lacks').toEqual([])
}
