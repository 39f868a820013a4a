/** Worker jobs that need only Yjs. */
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { docOfLog } from './apply.ts'
import { packSnapshot } from './snapshot.ts'

/** A text as a worker receives it (`Texts.encoded`). */
export type EncodedText = { plan: PlanId; updates: readonly Uint8Array[] }

export const decode = ({ plan, updates }: EncodedText): Y.Doc => docOfLog(plan, updates)

/** The text as one update. */
export const state = (text: EncodedText): Uint8Array => Y.encodeStateAsUpdate(decode(text))

export const snapshot = (text: EncodedText): Uint8Array => packSnapshot(decode(text))

/** Which insertions and deletions the text holds, without their content. */
export const extent = (text: EncodedText): Uint8Array => Y.encodeSnapshot(Y.snapshot(decode(text)))
