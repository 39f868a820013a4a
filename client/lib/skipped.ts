/** Skipped reminders are stored per device, by key only, so that no plan text reaches localStorage. */
import { readStoredJson, writeStoredJson } from './storedJson.ts'

const MAX_ENTRIES = 500

const storageKey = (storageId: string): string => `gongni.left.${storageId}`

/** `storageId` identifies the user and the list. Empty if storage is unavailable. */
export function readSkipped(storageId: string): ReadonlySet<string> {
  const stored = readStoredJson(storageKey(storageId))
  return new Set(Array.isArray(stored) ? stored.filter((key) => typeof key === 'string') : [])
}

/** Stores the newest MAX_ENTRIES keys. */
export function writeSkipped(storageId: string, skipped: ReadonlySet<string>): void {
  writeStoredJson(storageKey(storageId), [...skipped].slice(-MAX_ENTRIES))
}
