import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { vi } from 'vitest'
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { BlockId, PlanId, UserId } from '#shared/plan/ids.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { OpenedPlan, CopyOwner, PlanSession } from '../../../client/sync/planSession.ts'

// Loading these later would take real time, which fake timers do not wait for.
await import('../../../client/sync/merge/engine.ts')
await import('../../../client/sync/recovery/hasDigest.ts')

/** Stubs one device's browser storage and globals in Node. Each opened session is a tab. */
export function freshDevice(): void {
  vi.stubGlobal('IDBKeyRange', IDBKeyRange)
  vi.stubGlobal('indexedDB', new IDBFactory())
  vi.stubGlobal('location', { protocol: 'http:', host: 'plan.test' })
}

export const PLAN = PlanId.parse('plan-aaaaaaaaaaaaaaaaa')
export const ming: CopyOwner = { user: { id: UserId.parse('ming-aaaaaaaaaaaaaaaaa') } }
export const hong: CopyOwner = { user: { id: UserId.parse('hong-aaaaaaaaaaaaaaaaa') } }

const NO_FRONT: Front = { title: null, organisation: null, period: null, kind: null, numbering: [] }

/** A plan's state with these paragraphs, ids p1, p2, … */
export function stateWith(...texts: string[]): Uint8Array {
  const doc = new Y.Doc()
  const blocks = texts.map((text, index): Block => ({
    id: BlockId.parse(`p${index + 1}`),
    kind: 'paragraph',
    text,
  }))
  writeBlocks(doc, NO_FRONT, blocks)
  return Y.encodeStateAsUpdate(doc)
}

/** Waits until a condition holds. */
export const until = (condition: () => boolean): Promise<void> =>
  vi.waitFor(() => {
    if (!condition()) throw new Error(`not yet: ${condition.toString()}`)
  }, 10_000)

export async function shown(opened: OpenedPlan): Promise<PlanSession> {
  await until(() => opened.session.get() !== null)
  const session = opened.session.get()
  if (session === null) throw new Error('the session went away')
  return session
}

/** The Y.XmlText of the paragraph at `index`. */
function paragraph(doc: Y.Doc, index: number): Y.XmlText {
  const element = doc.getXmlFragment('body').get(index)
  const text = element instanceof Y.XmlElement ? element.get(0) : null
  if (!(text instanceof Y.XmlText)) throw new Error(`no paragraph ${index}`)
  return text
}

/** Types at the end of a paragraph, as an editor would. */
export const type = (doc: Y.Doc, words: string, index = 0): void => {
  const text = paragraph(doc, index)
  text.insert(text.length, words)
}

export const words = (doc: Y.Doc, index = 0): string => paragraph(doc, index).toJSON()
