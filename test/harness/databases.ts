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

/** All that the page has stored for a plan, as JSON. */
export async function storedFor(page: Page, plan: string): Promise<string> {
  const names = (await databasesOf(page)).filter((name) => name.includes(plan))
  return page.evaluate(async (own) => {
    const values: unknown[] = []
    for (const name of own) {
      const opening = indexedDB.open(name)
      await new Promise((resolve) => opening.addEventListener('success', resolve))
      for (const store of Array.from(opening.result.objectStoreNames)) {
        const reading = opening.result.transaction(store).objectStore(store).getAll()
        await new Promise((resolve) => reading.addEventListener('success', resolve))
        values.push(reading.result)
      }
      opening.result.close()
    }
    return JSON.stringify(values)
  }, names)
}

/** Every value in IndexedDB and web storage, with bytes decoded. */
export const dumpStorage = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const parts: unknown[] = [localStorage, sessionStorage]
    for (const { name = '' } of await indexedDB.databases()) {
      const opening = indexedDB.open(name)
      await new Promise((resolve) => opening.addEventListener('success', resolve))
      for (const store of opening.result.objectStoreNames) {
        const reading = opening.result.transaction(store).objectStore(store).getAll()
        await new Promise((resolve) => reading.addEventListener('success', resolve))
        parts.push(reading.result)
      }
      opening.result.close()
    }
    return JSON.stringify(parts, (_key, value) =>
      value instanceof Uint8Array ? new TextDecoder().decode(value) : value,
    )
  })
