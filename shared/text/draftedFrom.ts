/** What a summary was drafted from. Like draft notes, these are keys of `front`: synced, but never exported or adopted. */
import type * as Y from 'yjs'
import { z } from 'zod'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { FRONT } from './roots.ts'

/** Includes the format's version. */
const KEY = 'reports.1'

/** By a reported row's key, a hash of its reports (`reportsStamp`). */
const Stamps = z.record(z.string(), z.string())
export type Stamps = z.infer<typeof Stamps>

export const markDraftedFrom = (doc: Y.Doc, stamps: Stamps): void =>
  void doc.getMap(FRONT).set(KEY, JSON.stringify(stamps))

/** Null for a summary without stamps, such as an imported one. */
export const readDraftedFrom = (doc: Y.Doc): Stamps | null =>
  parseUntrustedJson(Stamps, doc.getMap(FRONT).get(KEY))
